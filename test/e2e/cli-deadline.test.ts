import { describe, expect, test } from 'vitest'
import {
  expectFailedLogin,
  expectTimeouts,
  FAILING,
  MUTE,
  QUERY,
  STALLING,
  WITHOUT_DURATION,
} from './broken-logins.js'
import { eventsOf, goldeneye, newPlace, type Place, start, until } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import {
  type Misbehavior,
  type UnrulyOptions,
  type UnrulyServer,
  unrulyServer,
} from './unruly-server.js'

const INSERT = /INSERT INTO \S*\bt0\b/

function newProject(): Place {
  const place = newPlace()
  writeFixedWorkloads(place, {
    writes: 'CREATE TABLE t0 (i INTEGER);\nINSERT INTO t0 VALUES (1);\nFROM t0;',
  })
  return place
}

/** A response that is unfinished after a short wait proves nothing. One that exceeds a size limit is a finding. */
const IN_A_CASE: readonly (readonly [does: Misbehavior, code: number])[] = [
  ['falls silent', 3],
  ['drips', 3],
  ['drips notices', 3],
  ['notices without end', 1],
  ['rows without end', 1],
]

test.each(IN_A_CASE)(
  'a run ends on time if, in the middle of a case, the server %s, and exits %i',
  async (does, expected) => {
    const server = await unrulyServer({ does, at: INSERT })
    const { place, code, stdout, stderr } = await runUntil(
      server,
      (one) => expected !== 1 || hasMismatch(one),
    )
    expect(stderr).not.toMatch(/\n\s+at /)
    const last = eventsOf(place).at(-1)
    expect(code, stdout).toBe(expected)
    expect(last?.type).toBe('run-finished')
  },
)

test('an endless response counts even if no rerun has it', async () => {
  const server = await unrulyServer({ does: 'notices without end', at: INSERT, isOnce: true })
  const args = ['run', '--cases', '1', '--reduce-budget', '0', '--timeout', '10m']
  const { code, stdout } = await goldeneye(newProject(), [...args, '--subject', server.url])
  expect(code, stdout).toBe(1)
})

/**
 * Doubles the duration until the run gets far enough, which takes longer on a busy machine. The
 * statement timeout is longer than any duration, so only the time limit ends a wait.
 */
async function runUntil(server: UnrulyServer, isFarEnough: (place: Place) => boolean) {
  for (let seconds = 1; ; seconds *= 2) {
    const place = newProject()
    const args = ['run', '--cases', '1', '--duration', `${seconds}s`, '--reduce-budget', '0']
    const ended = await goldeneye(place, [...args, '--timeout', '10m', '--subject', server.url])
    if (server.times > 0 && isFarEnough(place)) return { place, ...ended }
  }
}

function hasMismatch(place: Place): boolean {
  return eventsOf(place).some(({ type }) => type === 'mismatch-seen')
}

/** This server responds eventually, so only --duration can cut the run short. */
const SLOW: UnrulyOptions = { does: 'drips', at: QUERY }

// The shared process finishes a command only after it has closed every socket.
test.each([...FAILING, ...STALLING, MUTE, SLOW])(
  'run exits 2 and names a server that $does at $at',
  (server) =>
    expectFailedLogin(server, (place, subject) =>
      goldeneye(place, ['run', '--duration', '1s', ...subject]),
    ),
)

describe.each(WITHOUT_DURATION)('%s', (command) => {
  test.each(FAILING)('exits 2 and names a server that $does at $at', (server) =>
    expectFailedLogin(server, (place, subject) =>
      goldeneye(place, [...command.split(' '), ...subject]),
    ),
  )
})

test('clean and probe exit 2 and name a server that ignores every statement', () =>
  expectTimeouts([MUTE]))

test('writes the reports on SIGTERM while the server is unresponsive', async () => {
  const place = newProject()
  const server = await unrulyServer({ does: 'falls silent', at: INSERT })
  const args = ['run', '--duration', '10m']
  const running = start(place, [...args, '--subject', server.url])
  await until(running, () => (server.times > 0 ? true : undefined))
  running.kill('SIGTERM')
  const { code, stdout } = await running.ended
  expect(code).toBe(143)
  expect(stdout).toContain('it had not responded')
})

test('clean does not take a slow response for a failed transaction', async () => {
  const rollbacks = await unrulyServer({ does: 'hangs up', at: /ROLLBACK/ })
  const server = await unrulyServer({
    does: 'does not answer',
    at: /SELECT 1\0/,
    upstream: rollbacks.port,
  })
  const { stdout } = await goldeneye(newPlace(), ['clean', '--dry-run', '--subject', server.url])
  expect(stdout).not.toContain('abandoned transaction')
  expect(rollbacks.times).toBe(0)
  expect(stdout).toContain('nothing on 127.0.0.1')
})
