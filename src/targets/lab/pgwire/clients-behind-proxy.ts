import { once } from 'node:events'
import { type AddressInfo, connect, type Server, type Socket } from 'node:net'
import { clusterFault, type MutantName, type Mutations } from '../../../faults/mutants.js'
import { FaultyConnections } from '../../../faults/proxy/faulty-connections.js'
import { listening } from '../../processes/free-ports.js'

export interface BehindProxyOptions {
  readonly mutations: Mutations
  readonly isStandby: () => boolean
  /** Serves a connection as a healthy node does. */
  readonly accept: (socket: Socket) => void
}

/** The clients of a node, which reach it through a proxy in this process while a mutant is on that needs one. */
export class ClientsBehindProxy {
  private readonly faulty = new Map<MutantName, FaultyConnections>()
  private healthy: Promise<Server> | undefined

  constructor(private readonly options: BehindProxyOptions) {}

  accept(client: Socket): void {
    const { mutations, isStandby, accept } = this.options
    const mutant = [...mutations].find((name) => !clusterFault(name))
    if (mutant === undefined) {
      accept(client)
      return
    }
    const connections =
      this.faulty.get(mutant) ??
      new FaultyConnections(mutant, { connect: () => this.connected(), isStandby })
    this.faulty.set(mutant, connections)
    connections.accept(client)
  }

  async close(): Promise<void> {
    for (const connections of this.faulty.values()) connections.end()
    const healthy = await this.healthy
    if (healthy) await new Promise((resolve) => healthy.close(resolve))
  }

  private async connected(): Promise<Socket> {
    this.healthy ??= listening(this.options.accept)
    const { port } = (await this.healthy).address() as AddressInfo
    const socket = connect(port, '127.0.0.1')
    await once(socket, 'connect')
    return socket
  }
}
