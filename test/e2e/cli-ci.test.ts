import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findRunFolders } from '../../src/report/runs.js'
import { MAIN } from './built.js'
import { expectExit, newProject, SMALL } from './check-project.js'
import { type Ended, environment, goldeneye, newPlace, type Place } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

const ROOT = join(import.meta.dirname, '../..')

/** Runs commands like a CI shell does, stopping at the first failure. */
function job(
  place: Place,
  commands: readonly string[],
  env: Readonly<Record<string, string>>,
): Promise<Ended> {
  const options = { cwd: place.folder, env: environment(place, env) }
  return new Promise((resolve) => {
    const args = ['--noprofile', '--norc', '-eo', 'pipefail', '-c', commands.join('\n')]
    const child = execFile('bash', args, options, (_, stdout, stderr) =>
      resolve({ code: child.exitCode ?? 1, stdout, stderr }),
    )
  })
}

function linesOf(file: string, line: RegExp): readonly string[] {
  return [...readFileSync(join(ROOT, file), 'utf8').matchAll(line)].map(([, text = '']) => text)
}

test('the GitHub action fails for a bug, and passes if the baseline has it too', async () => {
  const place = newPlace()
  writeFixedWorkloads(place, { times: "SELECT '24:00:00'::TIME;" })
  const steps = linesOf('action.yml', /^ +run: (.+)$/gm)
  const subject = 'lab:mutant=time-24-wraps,nodes=1'
  const act = (baseline: string, page: string) =>
    job(place, steps, {
      GITHUB_ACTIONS: 'true',
      GITHUB_ACTION_PATH: ROOT,
      GITHUB_STEP_SUMMARY: join(place.folder, page),
      COMMAND: 'run --cases 1 --name "two $(touch executed) words"',
      INPUT_SUBJECT: subject,
      INPUT_BASELINE: baseline,
    })
  const pageOf = (name: string) => readFileSync(join(place.folder, name), 'utf8')

  const red = await act('', 'red.md')
  expect([red.code, red.stdout]).toEqual([1, expect.stringMatching(/^::error file=reports\//m)])
  expect(existsSync(join(place.folder, 'executed'))).toBe(false)
  expect(pageOf('red.md')).toMatch(/^# 1 finding after .*\n\n## GE-.*\n\n```sql\nSELECT .*24:00/)

  const again = await goldeneye(place, ['run', '--last-failed', '--reduce-budget', '0'])
  expect([again.code, again.stdout]).toEqual([
    1,
    expect.stringMatching(/^ *verdict {2}1 finding after 1 case/m),
  ])

  const green = await act(subject, 'green.md')
  expect([green.code, green.stdout]).toEqual([0, expect.stringContaining('1 also in the baseline')])
  expect(pageOf('green.md')).toMatch(/^# 0 findings .*\n\n\*\*Not counted\*\*\n\n- GE-/)

  const known = await act('reports', 'known.md')
  expect([known.code, known.stdout]).toEqual([0, expect.stringContaining('1 known difference')])
  const history = await goldeneye(place, ['report', 'history'])
  expect(history.stdout).toContain('findings: 1 accepted in 4 runs')
  const none = await goldeneye(place, ['run', '--last-failed'])
  expect([none.code, none.stdout]).toEqual([
    0,
    expect.stringMatching(/verdict {2}nothing to run: /),
  ])
})

test("the GitHub action rejects an empty subject, and keeps the job's own", async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), 'SELECT 1 AS one;\n')
  const steps = linesOf('action.yml', /^ +run: (.+)$/gm)
  const env = { GITHUB_ACTION_PATH: ROOT, COMMAND: 'replay a.sql', INPUT_SUBJECT: '' }
  const empty = await job(place, steps, env)
  expect([empty.code, empty.stderr]).toEqual([
    2,
    expect.stringContaining('GOLDENEYE_SUBJECT is empty'),
  ])
  const inherited = await job(place, steps, { ...env, GOLDENEYE_SUBJECT: 'duckdb' })
  expect([inherited.code, inherited.stdout]).toEqual([
    0,
    expect.stringMatching(/^ *subject {2}duckdb/m),
  ])
})

test('the GitHub action rejects a baseline for check', async () => {
  const env = { GITHUB_ACTION_PATH: ROOT, COMMAND: 'check', INPUT_BASELINE: 'duckdb' }
  const { code, stdout } = await job(newPlace(), linesOf('action.yml', /^ +run: (.+)$/gm), env)
  expect([code, stdout]).toEqual([2, expect.stringMatching(/^::error::.*"baseline"/)])
})

test.each([
  ['action.yml', /^ +run: (.+)$/gm],
  ['examples/ci/gitlab.yml', /^ {4}- (if .*)$/gm],
])('%s suggests check once a suite exists', async (file, line) => {
  const place = newProject()
  const env = { GITHUB_ACTION_PATH: ROOT, COMMAND: 'run --help', GOLDENEYE_COMMAND: 'run' }
  const run = async () => (await job(place, linesOf(file, line), env)).stdout
  expect(await run()).not.toContain('run ignores the suite')
  await expectExit(place, ['check', '--subject', 'duckdb', ...SMALL], 0)
  expect(await run()).toMatch(/run ignores the suite.* to check/)
})

test('the GitLab template merges the code quality reports of several runs', {
  tags: 'slow',
}, async () => {
  const place = newPlace()
  for (const run of ['2026-a', '2026-b']) {
    mkdirSync(join(place.folder, 'reports', run), { recursive: true })
    writeFileSync(join(place.folder, 'reports', run, 'codequality.json'), `["${run}"]`)
  }
  const merge = linesOf('examples/ci/gitlab.yml', /after_script:\n +- (.+)/g)
  const [file] = linesOf('examples/ci/gitlab.yml', /codequality: (.+)/g)
  expect((await job(place, [...merge, `cat ${file}`], {})).stdout).toBe('["2026-a","2026-b"]\n')
})

test('the GitLab template runs and writes its declared artifacts', {
  tags: 'slow',
}, async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a $(session).sql'), 'SELECT 1 AS one;\n')
  mkdirSync(join(place.folder, 'node_modules/.bin'), { recursive: true })
  symlinkSync(MAIN, join(place.folder, 'node_modules/.bin/goldeneye'))
  const script = linesOf('examples/ci/gitlab.yml', /^ {4}- (\w.* .*)$/gm)
  const kept = linesOf('examples/ci/gitlab.yml', /^ +(?:junit|codequality): (.+)$/gm)
  expect([script.length, kept.length]).toEqual([6, 2])
  const ran = await job(place, [...script, `ls ${kept.join(' ')}`], {
    GOLDENEYE_COMMAND: 'replay "a $(session).sql"',
    GOLDENEYE_SUBJECT: 'duckdb',
  })
  expect([ran.code, ran.stderr]).toEqual([0, expect.not.stringContaining('rror')])
})

/**
 * One bug causes a result mismatch, which masks a second mismatch in the final state: the text of
 * the view.
 */
const ORDERED = `SELECT * FROM (VALUES (NULL), (0)) ORDER BY 1;
CREATE VIEW v AS SELECT 0 AS c ORDER BY 1;
`

function placeWithConfig(): Place {
  const place = newPlace()
  writeFixedWorkloads(
    place,
    { ordered: ORDERED },
    { subject: 'lab:mutant=nulls-order-swapped,nodes=1' },
  )
  return place
}

const RUN = ['run', '--seed', '1', '--cases', '1']

test('a run passes with an identical run as its baseline, including mismatches that a finding masked', async () => {
  const place = placeWithConfig()
  expect((await goldeneye(place, RUN)).code).toBe(1)
  const again = await goldeneye(place, [...RUN, '--baseline', 'reports'])
  expect([again.code, again.stdout]).toEqual([0, expect.stringContaining('1 known difference')])
})

test('a resumed run does not use itself as its baseline', async () => {
  const place = placeWithConfig()
  expect((await goldeneye(place, [...RUN, '--subject', 'duckdb'])).code).toBe(0)
  const command = [...RUN, '--baseline', 'reports']
  expect((await goldeneye(place, command)).code).toBe(1)
  const log = join(findRunFolders(join(place.folder, 'reports')).at(-1) ?? '', 'events.ndjson')
  // Truncate the log as if the run was killed right after its finding.
  writeFileSync(log, readFileSync(log, 'utf8').replace(/(?<="finding-closed".*\n)[\s\S]*/, ''))
  const resumed = await goldeneye(place, [...command, '--resume'])
  expect([resumed.code, resumed.stdout]).toEqual([
    1,
    expect.not.stringContaining('known difference'),
  ])
})

test.each(['merge', 'history'])('report %s rejects a file in place of a folder', async (verb) => {
  const { code, stderr } = await goldeneye(placeWithConfig(), [
    'report',
    verb,
    'goldeneye.config.mjs',
  ])
  expect([code, stderr]).toEqual([2, expect.stringContaining('there are no runs')])
})
