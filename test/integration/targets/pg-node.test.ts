import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { PgNode } from '../../../src/targets/postgres-protocol/pg-node.js'
import { postgres } from '../../../src/targets/profile/postgres.js'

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
