import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { Conversation } from '../../mutants/proxy/conversation.js'
import type { Fault } from '../../mutants/proxy/fault.js'
import {
  type ConnectionSettings,
  formatAddress,
} from '../postgres-protocol/settings/connection-settings.js'

/**
 * A proxy in front of several lab nodes that gives all of them one instance of a fault, as a gateway
 * shares its caches and pools between tenants. The caller must close it.
 */
export class FaultyGateway {
  private readonly fault: ReturnType<Fault>
  private readonly servers: Server[] = []
  private readonly conversations = new Set<Conversation>()

  constructor(
    fault: Fault,
    private readonly onActed: () => void,
  ) {
    this.fault = fault({ isStandby: () => false, onActed })
  }

  /** Returns the settings that reach an unencrypted loopback endpoint through the gateway. */
  async route(upstream: ConnectionSettings): Promise<ConnectionSettings> {
    const { fault, onActed } = this
    const options = { connect: () => connectTo(upstream), fault, onActed, cancelled: new Map() }
    const server = createServer((client) => {
      const conversation = new Conversation(client, options)
      this.conversations.add(conversation)
      client.once('close', () => this.conversations.delete(conversation))
    })
    this.servers.push(server)
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const { port } = server.address() as AddressInfo
    return { ...upstream, host: '127.0.0.1', port, standsFor: formatAddress(upstream) }
  }

  async close(): Promise<void> {
    for (const conversation of this.conversations) conversation.end()
    await Promise.all(this.servers.map((server) => new Promise((done) => server.close(done))))
  }
}

async function connectTo({ host, port }: ConnectionSettings): Promise<Socket> {
  const socket = connect(port, host)
  await once(socket, 'connect')
  return socket
}
