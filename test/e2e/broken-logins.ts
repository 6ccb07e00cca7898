import { expect } from 'vitest'
import { type Ended, newPlace, type Place, start } from './cli.js'
import { type UnrulyOptions, unrulyServer } from './unruly-server.js'

// Servers that misbehave from the start: at the client's first bytes, at the login, or at the first
// statement. Nothing can run on them, so every command treats them like a failed login.

const LOGIN = /\0user\0/
const ANYTHING = /^/
export const QUERY = /^Q/

/** A client notices these at once. */
export const FAILING: readonly UnrulyOptions[] = [
  { does: 'closes its half', at: ANYTHING },
  { does: 'closes its half', at: LOGIN },
  { does: 'closes its half', at: QUERY },
  { does: 'refuses the login', at: LOGIN },
  { does: 'hangs up', at: ANYTHING },
  { does: 'hangs up', at: QUERY },
]

/** These never finish their response. */
export const STALLING: readonly UnrulyOptions[] = [
  { does: 'agrees to TLS and falls silent', at: ANYTHING },
  { does: 'falls silent', at: ANYTHING },
  { does: 'falls silent', at: LOGIN },
  { does: 'drips', at: ANYTHING },
  { does: 'notices without end', at: ANYTHING },
  { does: 'rows without end', at: QUERY },
]

/** This one accepts the login, and then ignores every statement. */
export const MUTE: UnrulyOptions = { does: 'falls silent', at: QUERY }

/** The commands that only their own timeouts can end. */
export const WITHOUT_DURATION = ['clean', 'probe types']

/** Far more than a command needs, including cleanup, but far less than an unbounded wait. */
const LAST_HEARD_MS_MAX = 180_000

export async function expectFailedLogin(
  { does, at }: UnrulyOptions,
  run: (place: Place, subject: readonly string[]) => Promise<Ended>,
): Promise<void> {
  const startedMs = Date.now()
  const server = await unrulyServer({ does, at })
  const { code, stdout, stderr } = await run(newPlace(), ['--subject', server.url])
  expect(stderr, does).not.toMatch(/\n\s+at /)
  expect(code, `${does} at ${at}`).toBe(2)
  expect(`${stdout}${stderr}`, does).toMatch(/127\.0\.0\.1:\d+/)
  expect(server.heardMs - startedMs, does).toBeLessThan(LAST_HEARD_MS_MAX)
}

/** Runs each command in its own process, so that all timeouts expire at the same time. */
export async function expectTimeouts(servers: readonly UnrulyOptions[]): Promise<void> {
  const endings = WITHOUT_DURATION.flatMap((command) =>
    servers.map((server) =>
      expectFailedLogin(
        server,
        (place, subject) => start(place, [...command.split(' '), ...subject]).ended,
      ),
    ),
  )
  await Promise.all(endings)
}
