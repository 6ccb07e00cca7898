import { type AddressInfo, createServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { startUp } from '../../../src/targets/postgres-protocol/connection/start-up.js'

test("a login interrupted by the run's deadline is not reported as a rejection", async () => {
  const over = new AbortController()
  const server = createServer((socket) => {
    socket.on('error', () => undefined)
    socket.once('data', () => over.abort())
  })
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => new Promise<void>((resolve) => void server.close(() => resolve())))
  const { port } = server.address() as AddressInfo
  const place = { host: '127.0.0.1', port, user: 'u', database: 'd', sslMode: 'disable' } as const
  await expect(startUp({ ...place, over: over.signal })).rejects.toMatchObject({
    message: `Login to 127.0.0.1:${port} did not finish within the time limit of the run.`,
    hint: 'Increase --duration.',
  })
})
