import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { MAIN } from './built.js'
import { environment, NETWORK_SETTINGS, newPlace } from './cli.js'

const ROOT = join(import.meta.dirname, '../..')
const PAGE = readFileSync(join(ROOT, 'docs/tutorial.md'), 'utf8')

/** The first section installs dependencies from the network, so `installPackage` replaces it. */
const [INSTALLATION = '', STEPS = ''] = PAGE.split(/^(?=## 2\. )/m)

/**
 * With `packed` or `git`, the test follows those installation steps with the real npm and npx,
 * for the committed sources. That takes several minutes, so CI does not do it.
 */
const REAL_INSTALL = process.env.TUTORIAL_INSTALL

const SETTINGS = {
  // A slow machine must not cut a reduction short or cause a timeout.
  GOLDENEYE_REDUCE_BUDGET: '10m',
  GOLDENEYE_TIMEOUT: '10m',
  GIT_CONFIG_GLOBAL: '/dev/null',
  GIT_AUTHOR_NAME: 'Reader',
  GIT_AUTHOR_EMAIL: 'reader@example.org',
  GIT_COMMITTER_NAME: 'Reader',
  GIT_COMMITTER_EMAIL: 'reader@example.org',
}

interface Step {
  readonly command: string
  /** From a comment such as `# exits 1`. Default: 0. */
  readonly code: number
  /** The lines of the `text` block that follows the command. */
  readonly output: string[]
}

function parseSteps(page: string): readonly Step[] {
  const steps: Step[] = []
  for (const [, language, body = ''] of page.matchAll(/^```(\w*)\n(.*?)^```/gms)) {
    if (language === 'text') steps.at(-1)?.output.push(...body.trimEnd().split('\n'))
    if (language !== 'sh') continue
    // A command is one line, or a line with its here-document.
    for (const [command] of body.matchAll(/^.*<<'(\w+)'\n[\s\S]*?^\1$|^.+$/gm))
      steps.push({ command, code: Number(/# exits (\d+)$/.exec(command)?.[1] ?? 0), output: [] })
  }
  return steps
}

/** Converts a documented line to a pattern in which `...` matches any text. */
function toPattern(line: string): RegExp {
  const parts = line.trim().split('...')
  const escaped = parts.map(RegExp.escape)
  return new RegExp(`^ *${escaped.join('.*')}$`, 'm')
}

/** Unpacks the packed package as `npm install` would, with this checkout's dependencies. Returns the file name. */
function installPackage(project: string): string {
  const flags = ['--ignore-scripts', '--silent', '--pack-destination', project]
  const modules = join(project, 'node_modules')
  for (const name of ['goldeneye', '.bin']) mkdirSync(join(modules, name), { recursive: true })
  const file = execFileSync('npm', ['pack', ...flags], { cwd: ROOT, encoding: 'utf8' }).trim()
  const own = join(modules, 'goldeneye')
  execFileSync('tar', ['xzf', join(project, file), '-C', own, '--strip-components=1'])
  const { bin } = JSON.parse(readFileSync(join(own, 'package.json'), 'utf8'))
  symlinkSync(join(own, bin.goldeneye), join(modules, '.bin/goldeneye'))
  for (const name of readdirSync(join(ROOT, 'node_modules')))
    if (!name.startsWith('.')) symlinkSync(join(ROOT, 'node_modules', name), join(modules, name))
  return file
}

/** Runs the commands of the first section, or those for git from the reference page. */
function installWithNpm(project: string, env: NodeJS.ProcessEnv): void {
  const reference = readFileSync(join(ROOT, 'docs/reference/running.md'), 'utf8')
  const [packed = '', fromGit = ''] = [INSTALLATION, reference].map(
    (page) => /^```sh\n(.*?)^```/ms.exec(page)?.[1],
  )
  const [, pack, file] = /Run `(.+?)` in a checkout.*?copy `(.+?)`/s.exec(INSTALLATION) ?? []
  const script =
    REAL_INSTALL === 'git'
      ? `npm init -y\n${fromGit.replace(/git\+https\S+/, 'git+file://$ROOT#$(git -C "$ROOT" rev-parse HEAD)')}`
      : `git clone "$ROOT" ../checkout\n(cd ../checkout && ${pack})\ncp ../checkout/${file} .\n${packed}`
  mkdirSync(project)
  execFileSync('sh', ['-ec', script], { cwd: project, env: { ...env, ...NETWORK_SETTINGS, ROOT } })
}

/** The `--version` that the installed package must print. */
function getExpectedVersion(): string {
  const run = (program: string, ...words: string[]): string =>
    execFileSync(program, words, { cwd: ROOT, encoding: 'utf8' }).trim()
  const own = run(process.execPath, MAIN, '--version')
  return REAL_INSTALL
    ? own.replace(/\(.*\)/, `(${run('git', 'rev-parse', 'HEAD').slice(0, 8)})`)
    : own
}

/** Replaces npx, which is slow to start. printed-commands.test.ts tests the real one. */
const NPX =
  'npx() { test "$1" = --no-install && shift && PATH="$PWD/node_modules/.bin:$PATH" "$@"; }'

const END_OF_STEP = 'end of step, exit code'

/** Runs the steps in one shell, so that they share variables, and checks each exit code and output. */
function expectStepsToWork(steps: readonly Step[], cwd: string, env: NodeJS.ProcessEnv): void {
  onTestFinished(() => void spawnSync(process.execPath, [MAIN, 'lab', 'down'], { cwd, env }))
  const lines = steps.flatMap(({ command }) => [command, `echo "${END_OF_STEP} $?"`])
  const script = ['exec 2>&1', REAL_INSTALL ? '' : NPX, ...lines].join('\n')
  const { stdout } = spawnSync('sh', ['-c', script], { cwd, env, encoding: 'utf8' })
  const results = [...stdout.matchAll(new RegExp(`(.*?)${END_OF_STEP} (\\d+)\n`, 'gs'))]
  for (const [at, { command, code, output }] of steps.entries()) {
    const [, printed = '', actualCode] = results[at] ?? []
    expect(Number(actualCode), `${command}\n${printed}`).toBe(code)
    for (const line of output) expect(printed, command).toMatch(toPattern(line))
  }
}

test('the commands in the tutorial have the documented exit codes and output', () => {
  const place = newPlace()
  const env = environment(place, SETTINGS)
  const project = join(place.folder, 'project')
  if (REAL_INSTALL) installWithNpm(project, env)
  else expect(INSTALLATION).toContain(`npm install --save-dev ./${installPackage(project)}\n`)

  const steps = parseSteps(STEPS)
  const failing = steps.filter(({ code }) => code === 1)
  expect(failing.map(({ command }) => command.split(' ')[3])).toEqual(['run', 'replay', 'check'])
  // By then, the package is inside the reader's repository, which has a commit of its own.
  const version = {
    command: 'npx --no-install goldeneye --version',
    code: 0,
    output: [getExpectedVersion()],
  }
  expectStepsToWork([...steps, version], project, env)

  // Imitate the CI job: a fresh clone, the tutorial's workflow step, then the generated `check` step.
  const clone = join(place.folder, 'clone')
  execFileSync('git', ['clone', '--quiet', project, clone], { env })
  symlinkSync(join(project, 'node_modules'), join(clone, 'node_modules'))
  const [, startServer = ''] = /^```yaml\n +- run: \|\n(.*?)^```/ms.exec(STEPS) ?? []
  const workflow = readFileSync(join(clone, '.github/workflows/goldeneye.yml'), 'utf8')
  const [, check = ''] = /^ +- run: (npx .*)$/m.exec(workflow) ?? []
  const job = [
    { command: `(set -e\n${startServer})`, code: 0, output: [] },
    { command: 'export "$(cat "$GITHUB_ENV")"', code: 0, output: [] },
    { command: check, code: 0, output: ['verdict  no regressions; ...'] },
  ]
  expectStepsToWork(job, clone, { ...env, GITHUB_ENV: join(place.folder, 'github-env') })
})
