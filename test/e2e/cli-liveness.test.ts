import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Restarter } from '../../src/runner/open-targets/restarter.js'
import { parsePgUrl } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { goldeneye, newPlace } from './cli.js'
import { unrulyServer } from './unruly-server.js'

/** Its code is 04 d2 16 2f, and nothing follows it. */
const SSL_REQUEST = /^.{5}\xd2.\/$/s

test('a server that hangs up at an SSLRequest, but serves queries, is never restarted', async () => {
  const file = join(newPlace().folder, 'restarted')
  const { url } = await unrulyServer({ does: 'hangs up', at: SSL_REQUEST })
  const restarter = new Restarter(`touch '${file}'`, () => undefined)
  for (const trouble of ['doubt', 'fails', 'stays'] as const)
    expect(await restarter.restart(parsePgUrl(url, { environment: {} }), trouble)).toBe(false)
  expect(existsSync(file)).toBe(false)
})

test.each([
  ['hangs up', 'closes the connection'],
  ['ends', 'crashes'],
] as const)('a server that %s and serves again at once %s', async (does, headline) => {
  const place = newPlace()
  const { url } = await unrulyServer({ does, at: /\+ 42/, backAfterMs: 0 })
  writeFileSync(join(place.folder, 'a.sql'), 'SELECT 1 + 42;\n')
  const args = ['replay', 'a.sql', '--subject', url, '--wait', '5m', '--reduce-budget', '0']
  const { code, stdout } = await goldeneye(place, args)
  expect([code, stdout]).toEqual([1, expect.stringContaining(`The server ${headline}`)])
})
