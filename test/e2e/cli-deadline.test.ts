import { expect, test } from 'vitest'
import { eventsOf, goldeneye, newPlace, type Place, start, until } from './cli.js'
import {
  type Misbehavior,
  type UnrulyOptions,
  type UnrulyServer,
  unrulyServer,
} from './unruly-server.js'

const INSERT = /INSERT INTO \S*\bt0\b/

/** Generous, so that a busy machine passes and only a run that never ends fails. */
const TIMEOUT = { timeout: 600_000 }

/** A server that never finishes its response proves nothing. One that breaks the protocol is a finding. */
const IN_A_CASE: readonly (readonly [does: Misbehavior, code: number])[] = [
  ['falls silent', 3],
  ['drips', 3],
  ['notices without end', 3],
  ['rows without end', 1],
]

test.each(IN_A_CASE)(
  'a run ends on time if, in the middle of a case, the server %s, and exits %i',
  TIMEOUT,
  async (does, expected) => {
    const server = await unrulyServer({ does, at: INSERT })
    const { place, code, stdout, stderr } = await runUntil(
      server,
      (one) => expected !== 1 || hasMismatch(one),
    )
    expect(stderr).not.toMatch(/\n\s+at /)
    expect(code, stdout).toBe(expected)
    expect(eventsOf(place).at(-1)?.type).toBe('run-finished')
  },
)

/**
 * Doubles the duration until the run gets far enough, which takes longer on a busy machine. The
 * statement timeout is longer than any duration, so silence never counts as a hang.
 */
async function runUntil(server: UnrulyServer, isFarEnough: (place: Place) => boolean) {
  for (let seconds = 2; ; seconds *= 2) {
    const place = newPlace()
    // With more cases, a smaller one would finish before the server misbehaves.
    const args = [
      'run',
      'typed-mutations',
      '--seed',
      '48',
      '--cases',
      '1',
      '--duration',
      `${seconds}s`,
    ]
    const ended = await goldeneye(place, [...args, '--timeout', '10m', '--subject', server.url])
    if (server.times > 0 && isFarEnough(place)) return { place, ...ended }
  }
}

function hasMismatch(place: Place): boolean {
  return eventsOf(place).some(({ type }) => type === 'mismatch-seen')
}

const LOGIN = /\0user\0/
const QUERY = /^Q/
const ANYTHING = /^/

/**
 * Servers that misbehave from the start: at the client's first bytes, at the login, or at the first
 * statement. Nothing can run on them, so every command treats them like a failed login.
 */
const FROM_THE_START: readonly UnrulyOptions[] = [
  { does: 'closes its half', at: ANYTHING },
  { does: 'closes its half', at: LOGIN },
  { does: 'closes its half', at: QUERY },
  { does: 'agrees to TLS and falls silent', at: ANYTHING },
  { does: 'falls silent', at: ANYTHING },
  { does: 'falls silent', at: LOGIN },
  { does: 'falls silent', at: QUERY },
  { does: 'drips', at: ANYTHING },
  { does: 'refuses the login', at: LOGIN },
  { does: 'hangs up', at: ANYTHING },
  { does: 'hangs up', at: QUERY },
  { does: 'notices without end', at: ANYTHING },
  { does: 'rows without end', at: QUERY },
]

/** This server responds eventually, so only --duration can cut the run short. */
const SLOW: UnrulyOptions = { does: 'drips', at: QUERY }

/** Far more than a two-second run needs, including cleanup, but far less than an unbounded wait. */
const LAST_HEARD_MS_MAX = 180_000

test.each([
  { command: 'run --seed 1 --duration 2s', servers: [...FROM_THE_START, SLOW] },
  { command: 'clean', servers: FROM_THE_START },
  { command: 'probe types', servers: FROM_THE_START },
])(
  '$command exits 2 and names the server if that misbehaves from the start',
  TIMEOUT,
  async ({ command, servers }) => {
    const startedMs = Date.now()
    const endings = servers.map(async ({ does, at }) => {
      const server = await unrulyServer({ does, at })
      // Only a separate process shows whether an open socket prevents the exit.
      const running = start(newPlace(), [...command.split(' '), '--subject', server.url])
      const { code, stdout, stderr } = await running.ended
      expect(stderr, does).not.toMatch(/\n\s+at /)
      expect(code, `${does} at ${at}`).toBe(2)
      expect(`${stdout}${stderr}`, does).toMatch(/127\.0\.0\.1:\d+/)
      expect(server.heardMs - startedMs, does).toBeLessThan(LAST_HEARD_MS_MAX)
    })
    await Promise.all(endings)
  },
)

test('writes the reports on SIGTERM while the server is unresponsive', TIMEOUT, async () => {
  const place = newPlace()
  const server = await unrulyServer({ does: 'falls silent', at: INSERT })
  const args = ['run', 'typed-mutations', '--seed', '48', '--duration', '10m']
  const running = start(place, [...args, '--subject', server.url])
  await until(running, () => (server.times > 0 ? true : undefined))
  running.kill('SIGTERM')
  const { code, stdout } = await running.ended
  expect(code).toBe(143)
  expect(stdout).toContain('it had not responded')
})

test('clean does not take a slow response for a failed transaction', TIMEOUT, async () => {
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
