import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { pipeline } from 'node:stream'
import { expect, onTestFinished, test } from 'vitest'
import { PgNode } from '../../../src/targets/postgres-protocol/pg-node.js'
import { generic } from '../../../src/targets/profile/generic.js'
import { postgres } from '../../../src/targets/profile/postgres.js'
import { startServer } from '../../unit/targets/lab-server.js'

const AN_HOUR_MS = 3_600_000

test('closing a node aborts a login that gets no response', async () => {
  const silent = createServer()
  const connected = once(silent, 'connection')
  await once(silent.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void silent.close())
  const { port } = silent.address() as AddressInfo
  const place = { host: '127.0.0.1', port, user: 'u', database: 'd', sslMode: 'disable' } as const
  const node = new PgNode({ ...place, connectTimeoutMs: AN_HOUR_MS }, postgres, 1000)
  const answer = node.query('SELECT 1')
  await connected
  await node.close()
  expect(await answer).toMatchObject({ kind: 'unknown' })
})

/** Connects a node through a proxy that records how many connections were open at each login. */
async function connectCounted() {
  const server = await startServer()
  const [open, counts] = [new Set(), [] as number[]]
  const proxy = createServer((client) => {
    counts.push(open.size)
    open.add(client)
    pipeline(client, connect(server.port, '127.0.0.1'), client, () => open.delete(client))
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void proxy.close())
  const { port } = proxy.address() as AddressInfo
  const place = { host: '127.0.0.1', port, user: 'u', database: 'd', sslMode: 'disable' } as const
  const node = new PgNode(place, generic, 1000)
  await node.connected()
  counts.length = 0
  return { node, proxy, counts }
}

test('the last login happens while a connection keeps the database open', async () => {
  const { node, counts } = await connectCounted()
  await node.close()
  expect(counts[0]).toBeGreaterThan(0)
})

test('a server that refuses the last login is noticed', async () => {
  const { node, proxy } = await connectCounted()
  proxy.close()
  await node.close()
  expect(node.hasFailedLastLogin).toBe(true)
})
