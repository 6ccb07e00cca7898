import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { onTestFinished } from 'vitest'

/** It must keep the length of the text, which is part of the protocol's messages. */
type Change = (text: string) => string

/** Starts a relay to a local server that changes the bytes in one or both directions. Returns its URL. */
export async function useTextRelay(
  url: string,
  { request, response }: { readonly request?: Change; readonly response?: Change },
): Promise<string> {
  const address = new URL(url)
  const port = Number(address.port)
  const relay = createServer({ noDelay: true }, (client) => {
    const server = connect({ port, host: '127.0.0.1', noDelay: true })
    forward(client, server, request)
    forward(server, client, response)
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void relay.close())
  address.port = `${(relay.address() as AddressInfo).port}`
  return address.href
}

function forward(from: Socket, to: Socket, change: Change = (text) => text): void {
  from.on('data', (bytes) => to.write(change(bytes.toString('latin1')), 'latin1'))
  from.on('error', () => undefined).on('close', () => to.end())
}
