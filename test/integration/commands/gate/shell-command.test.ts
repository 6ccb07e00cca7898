import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { parseShellCommand } from '../../../../src/commands/gate/shell/definition.js'
import { runShellCommand } from '../../../../src/commands/gate/shell/shell-command.js'
import { goldeneye, HEAP_CAP, newPlace, type Place, start, until } from '../../../e2e/cli.js'

const PASSING = '<testsuite name="s"><testcase name="a"/></testsuite>'
const FAILING = '<testsuite name="s"><testcase name="a"><failure/></testcase></testsuite>'

function run(entry: object, env = {}, onOutput = (_: string | Buffer) => {}) {
  const context = { env: { PATH: process.env.PATH, ...env }, passwords: [], seed: '1' }
  return runShellCommand(parseShellCommand(entry, 'own'), 'own', {
    ...context,
    onCommand: () => {},
    onOutput,
  })
}

function isRunning(pid: number): boolean {
  try {
    return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'))
  } catch {
    return false
  }
}

async function expectToEnd(pid: number): Promise<void> {
  expect(pid).toBeGreaterThan(0)
  await expect.poll(() => isRunning(pid), { timeout: 300_000 }).toBe(false)
}

test.each([
  ['true', 0, 'exited with 0'],
  ['exit 3', 1, 'exited with 3'],
  ['exit 130', 1, 'exited with 130'],
  ['kill -KILL $$', 1, 'killed by SIGKILL'],
  ['./no-such-program', 2, 'exited with 127 (command not found)'],
  ['cat', 0, 'exited with 0'],
])('%s gives exit code %i', async (shell, exitCode, reason) => {
  expect(await run({ shell })).toMatchObject({ exitCode, conclusion: `${shell}: ${reason}` })
})

test('keeps the order of standard output and standard error', async () => {
  const { shell } = await run({ shell: 'echo 1; echo 2 >&2; printf 3' })
  expect(shell?.output).toBe('1\n2\n3\n')
})

test.each([
  [`echo '${PASSING}' > "$XML"`, 0, '1 test passed'],
  [`echo '${PASSING}' > "$XML"; exit 2`, 1, 'exited with 2; 1 test passed'],
  [`echo '${FAILING}' > "$XML"`, 1, 'exited with 0; 1 test failed'],
  [`echo '<testsuite tests="5"/>' > "$XML"`, 3, 'no tests ran'],
  [
    `echo '<testsuite><testcase><skipped/></testcase></testsuite>' > "$XML"`,
    3,
    'no tests ran, 1 skipped',
  ],
  [`printf '<testsuite><testcase name="\\377"/></testsuite>' > "$XML"`, 0, '1 test passed'],
  ['true', 3, 'is stale'],
  ['false', 1, 'is stale'],
  ['rm "$XML"', 3, 'there is no such file'],
  [': > "$XML"', 3, 'is empty'],
  [`echo '<testsuite>' > "$XML"`, 3, 'is not well-formed XML'],
  ['truncate -s 33M "$XML"', 3, 'is larger than 32 MB'],
  ['rm "$XML"; mkfifo "$XML"', 3, 'is not a regular file'],
])('with an old passing JUnit file, %s gives exit code %i', async (shell, exitCode, reason) => {
  const junit = join(newPlace().folder, 'junit.xml')
  writeFileSync(junit, PASSING)
  expect(await run({ shell, junit }, { XML: junit })).toMatchObject({
    exitCode,
    conclusion: expect.stringContaining(reason),
  })
})

const MEGA = 1024 * 1024

function buildJunit(count: number, last: string, bytes = 0): string {
  const tests = Array.from({ length: count - 1 }, (_, at) => `<testcase name="t${at}"/>`).join('')
  const start = `<testsuite name="s">${tests}<testcase name="last"><${last}>`
  const end = `</${last}></testcase></testsuite>`
  return start.padEnd(bytes - end.length, 'xyz-') + end
}

test.each([
  [100_000, 'system-out', 0, 0, '100,000 tests passed'],
  [100_000, 'failure', 0, 1, '1 test failed'],
  [100_001, 'system-out', 0, 3, 'has more than 100,000 tests'],
  [1, 'system-out', 32 * MEGA, 0, '1 test passed'],
  [1, 'failure', 32 * MEGA, 1, '1 test failed'],
  [1, 'system-out', 32 * MEGA + 1, 3, 'is larger than 32 MB'],
])(
  'a JUnit file with %i tests, a <%s> and %i bytes gives exit code %i',
  { tags: 'slow' },
  async (count, last, bytes, exitCode, reason) => {
    const place = newPlace()
    writeFileSync(join(place.folder, 'new.xml'), buildJunit(count, last, bytes))
    const gates = { big: [{ shell: 'cp new.xml junit.xml', junit: 'junit.xml' }] }
    writeFileSync(join(place.folder, 'goldeneye.config.json'), JSON.stringify({ gates }))
    const { code, stdout } = await start(place, ['gate', 'big'], HEAP_CAP).ended
    expect(stdout).toContain(reason)
    expect(code).toBe(exitCode)
  },
)

test('a timeout kills the whole group, even if it ignores SIGTERM', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const entry = { shell: "trap '' TERM; sleep 3000 & echo $!; wait", timeout: '1m' }
  const { exitCode, conclusion, shell } = await run(
    entry,
    {},
    () => void vi.advanceTimersByTimeAsync(70_000),
  )
  vi.useRealTimers()
  expect([exitCode, conclusion]).toEqual([3, expect.stringContaining('timed out')])
  await expectToEnd(Number(shell?.output))
})

test('a background process does not outlive its command', async () => {
  const { exitCode, shell } = await run({ shell: 'sleep 3000 & echo $!' })
  expect(exitCode).toBe(0)
  await expectToEnd(Number(shell?.output))
})

function writeConfig(place: Place, config: object): void {
  writeFileSync(join(place.folder, 'goldeneye.config.json'), JSON.stringify(config))
}

const readReport = (place: Place, name: string) =>
  readFileSync(join(place.folder, 'reports', name), 'utf8')

test('gate reports a newly failing test against an earlier record, and stores no secret', async () => {
  const place = newPlace()
  const targets = {
    prod: { kind: 'pg', url: 'postgres://me@127.0.0.1/test', password: { env: 'LOGIN' } },
  }
  const shell = 'echo "seed $GOLDENEYE_SEED with $LOGIN"; echo "$XML" > out.xml'
  writeConfig(place, { targets, gates: { model: [{ shell, junit: 'out.xml' }] } })
  const LOGIN = 'hunter-2x9'
  expect((await goldeneye(place, ['gate', '--seed', '7'], { LOGIN, XML: PASSING })).code).toBe(0)
  expect(readReport(place, 'gate.json')).toContain('seed 7 with ***')

  const XML = FAILING.replace('<failure/>', `<failure message="rejected ${LOGIN}"/>`)
  const { code, stdout, stderr } = await goldeneye(
    place,
    ['gate', '--against', 'reports/gate.json'],
    { LOGIN, XML },
  )
  expect(code).toBe(1)
  expect(stdout).toMatch(/^ +✗ model +failed: s › a$/m)
  expect(stdout).toMatch(/^ +worse {2}(?:.*\n {10})*model: .*now fails: s › a$/m)
  expect(readReport(place, 'gate.html')).toContain('rejected ***')
  expect(
    stdout + stderr + readReport(place, 'gate.json') + readReport(place, 'gate.html'),
  ).not.toContain(LOGIN)
})

test('gate masks the password of a second login', async () => {
  const place = newPlace()
  const secondLogin = { url: 'postgres://two@127.0.0.1/test', password: { env: 'TWO_PW' } }
  const targets = { prod: { kind: 'pg', url: 'postgres://me@127.0.0.1/test', secondLogin } }
  writeConfig(place, { targets, gates: { own: [{ shell: 'echo "with $TWO_PW"' }] } })
  const TWO_PW = 'hunter-3y8'
  const { stdout, stderr } = await goldeneye(place, ['gate'], { TWO_PW })
  const reports = readReport(place, 'gate.json') + readReport(place, 'gate.html')
  expect(reports).toContain('with ***')
  expect(stdout + stderr + reports).not.toContain(TWO_PW)
})

async function startWaitingGate(place: Place) {
  const shell = `trap 'echo cleaned up; exit 0' INT TERM; sh -c 'echo "pid $$"; exec sleep 3000'`
  writeConfig(place, { gates: { first: [{ shell }], second: [{ shell: 'touch second' }] } })
  const running = start(place, ['gate'])
  const pid = Number(await until(running, () => /^pid (\d+)$/m.exec(running.printed())?.[1]))
  return { running, pid }
}

test.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
] as const)(
  '%s lets the command clean up, then ends the gate with its reports',
  async (signal, code) => {
    const place = newPlace()
    const { running, pid } = await startWaitingGate(place)
    running.kill(signal)
    expect((await running.ended).code).toBe(code)
    const { groups } = JSON.parse(readReport(place, 'gate.json'))
    expect(groups).toMatchObject([
      { exitCode: code, commands: [{ shell: { output: expect.stringContaining('cleaned up') } }] },
    ])
    expect(existsSync(join(place.folder, 'second'))).toBe(false)
    await expectToEnd(pid)
  },
)

test('the command does not survive a killed gate', async () => {
  const { running, pid } = await startWaitingGate(newPlace())
  running.kill('SIGKILL')
  await expectToEnd(pid)
})
