import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { onTestFinished } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'

/** ReadyForQuery, which marks the end of the login. */
const READY = Buffer.from([0x5a, 0, 0, 0, 5])

/**
 * Starts a DuckDB server behind a proxy that drops new connections while it is busy: during another
 * client's login, or for as long as another client is connected. Returns its URL.
 */
export async function narrowServer(busy: 'while one logs in' | 'while one is there') {
  const { port: upstream } = await startServer()
  let inside: Socket | undefined
  const server = createServer((client) => {
    client.on('error', () => undefined)
    if (inside) return void client.destroy()
    inside = client
    const leave = () => {
      if (inside === client) inside = undefined
    }
    const behind = connect(upstream, '127.0.0.1').on('error', () => undefined)
    client.on('close', leave)
    behind.on('data', (bytes: Buffer) => {
      if (busy === 'while one logs in' && bytes.includes(READY)) leave()
    })
    client.pipe(behind).pipe(client)
  })
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void server.close())
  return `postgres://u@127.0.0.1:${(server.address() as AddressInfo).port}/db`
}
