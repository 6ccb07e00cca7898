import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

/** Forwards a loopback port with a delay, and returns the new port. The proxy does not keep the process alive. */
export async function startDelayingProxy(port: number, roundTripMs: number): Promise<number> {
  const forward = (from: Socket, to: Socket): void => {
    from.setNoDelay()
    from.on('data', (data) => setTimeout(() => to.write(data), roundTripMs / 2))
    from.on('close', () => setTimeout(() => to.end(), roundTripMs / 2))
    from.on('error', () => to.destroy())
  }
  const proxy = createServer((client) => {
    const server = connect(port, '127.0.0.1')
    forward(client, server)
    forward(server, client)
  })
  await once(proxy.listen(0, '127.0.0.1').unref(), 'listening')
  return (proxy.address() as AddressInfo).port
}
