import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { statement } from '../../../src/core/statement.js'
import { requestCancel } from '../../../src/targets/postgres-protocol/connection/cancel.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import {
  type ConnectionSettings,
  parsePgUrl,
} from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { goldeneye, newPlace } from '../../e2e/cli.js'
import { startServer } from '../../unit/targets/lab-server.js'
import { failure } from '../../unit/wire/backend.js'

const CANCEL_REQUEST = 80_877_102
const BAN = failure('too many failed authentication attempts, try again in 15m0s', '53300')

/** Starts a proxy in front of a real server. It counts unencrypted cancel requests and can ban clients. */
async function startFront() {
  const { port } = await startServer()
  const seen = { isBanning: false, rejected: 0, cancels: 0, closedEarly: 0 }
  const serve = async (socket: Socket, first: Buffer) => {
    if (seen.isBanning) {
      seen.rejected += 1
      socket.write(BAN.subarray(0, 1))
      await pause(10)
      return void socket.end(BAN.subarray(1))
    }
    if (first.readInt32BE(4) === CANCEL_REQUEST) {
      seen.cancels += 1
      await pause(20)
      if (socket.readableEnded) seen.closedEarly += 1
    }
    const server = connect(port, '127.0.0.1').on('error', () => socket.destroy())
    server.write(first)
    socket.pipe(server).pipe(socket)
  }
  const front = createServer({ noDelay: true, allowHalfOpen: true }, (socket) =>
    socket.on('error', () => undefined).once('data', (first: Buffer) => serve(socket, first)),
  )
  await once(front.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void front.close())
  return { seen, url: `postgres://u@127.0.0.1:${(front.address() as AddressInfo).port}/memory` }
}

const endpointsOf = (url: string) => parsePgUrl(url, { environment: {} })
const open = (url: string) =>
  openPgTarget({
    name: 'subject',
    endpoints: endpointsOf(url),
    profile: 'duckgres',
    files: undefined,
  })

test('a cancel request is unencrypted, and the server closes its connection', async () => {
  const { seen, url } = await startFront()
  const [settings] = endpointsOf(`${url}?sslmode=require`) as [ConnectionSettings]
  await Promise.all(
    [1, 2, 3].map((processId) => requestCancel(settings, { processId, secretKey: 1 }, true)),
  )
  expect(seen).toMatchObject({ cancels: 3, closedEarly: 0 })
})

test.each(['replay a.sql', 'run types --cases 1 --seed 1'])(
  '%s sends no cancel request',
  async (command) => {
    const { seen, url } = await startFront()
    const place = newPlace()
    writeFileSync(join(place.folder, 'a.sql'), 'SELECT 1;')
    const { stdout } = await goldeneye(place, [...command.split(' '), '--subject', url])
    expect(stdout).toContain('finding')
    expect(seen.cancels).toBe(0)
  },
)

test.each(['disable', 'prefer', 'require'])(
  'a ban is reported without a retry: sslmode=%s',
  async (mode) => {
    const { seen, url } = await startFront()
    seen.isBanning = true
    await expect(open(`${url}?sslmode=${mode}`)).rejects.toThrow(/has banned this client: .* 15m0s/)
    expect(seen.rejected).toBe(1)
  },
)

test('a ban during a case is not a crash, and the case is still cleaned up', async () => {
  const { seen, url } = await startFront()
  const target = await open(url)
  onTestFinished(() => target.close())
  const scope = { schema: 'goldeneye_1' }
  await target.reset(scope)
  seen.isBanning = true
  const session = await target.open('any', scope)
  const { outcomes } = await session.send(statement('SELECT 1'), { timeoutMs: 60_000 })
  expect(outcomes).toMatchObject([{ errorClass: 'not-sent' }])
  await target.clean(scope)
  expect(target.leftovers).toEqual([])
  await expect(target.reset(scope)).rejects.toThrow('has banned this client')
  seen.isBanning = false
  await target.reset(scope)
})
