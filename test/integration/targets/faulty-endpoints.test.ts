import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { parseUrlMutants } from '../../../src/config/mutant.js'
import { startFaultProxies } from '../../../src/targets/postgres-protocol/faulty-endpoints.js'
import {
  formatAddress,
  parsePgUrl,
} from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import {
  buildErrorResponse,
  buildQueryMessage,
  buildReadyForQuery,
  serializeMessage,
} from '../../../src/wire/server/messages.js'

test("displays the server's address instead of the fault proxy's", async () => {
  const url = 'postgres://me@127.0.0.1:5432,127.0.0.1:5433/db'
  const upstream = parsePgUrl(url, { environment: {}, home: '/', systemUser: undefined })
  const { endpoints, stop } = await startFaultProxies(upstream, parseUrlMutants('nan-as-null'))
  onTestFinished(stop)
  expect(endpoints.map(formatAddress)).toEqual(upstream.map(formatAddress))
  expect(endpoints.map(({ port }) => port)).not.toEqual(upstream.map(({ port }) => port))
})

test('passes on what a server sends before it closes the connection', async () => {
  const ready = serializeMessage(buildReadyForQuery('I'))
  const unfinished = Buffer.concat([
    serializeMessage({ type: 'C', body: Buffer.from('BEGIN\0') }),
    serializeMessage(
      buildErrorResponse({ severity: 'ERROR', sqlstate: 'XX000', message: 'giving up' }),
    ),
  ])
  const server = createServer((socket) =>
    socket.on('data', (bytes) => (bytes[0] === 0 ? socket.write(ready) : socket.end(unfinished))),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const url = `postgres://me@127.0.0.1:${(server.address() as AddressInfo).port}/db?sslmode=disable`
  const upstream = parsePgUrl(url, { environment: {}, home: '/', systemUser: undefined })
  const { endpoints, stop } = await startFaultProxies(upstream, parseUrlMutants('nan-as-null'))
  onTestFinished(stop)

  const client = connect(endpoints[0]?.port ?? 0, '127.0.0.1')
  client.write(Buffer.from('\0\0\0\x09\0\x03\0\0\0', 'latin1'))
  await once(client, 'readable')
  client.write(serializeMessage(buildQueryMessage('BEGIN; SELECT 1')))
  expect(await buffer(client)).toEqual(Buffer.concat([ready, unfinished]))
})
