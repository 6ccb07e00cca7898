import type { Socket } from 'node:net'
import { getClusterFault, type Mutations, type OnActed } from '../../mutants/mutants.js'
import { FaultyConnections } from '../../mutants/proxy/faulty-connections.js'
import { Loopback } from '../../mutants/proxy/loopback.js'
import type { MutantStack } from '../../mutants/stack.js'

export interface BehindProxyOptions {
  readonly mutations: Mutations
  readonly onActed?: OnActed
  readonly isStandby: () => boolean
  /** Serves a connection as a healthy node does. */
  readonly accept: (socket: Socket) => void
}

/** Routes a node's clients through an in-process proxy while any proxy mutant is enabled. */
export class ClientsBehindProxy {
  private readonly faulty = new Map<MutantStack, FaultyConnections>()
  private healthy: Loopback | undefined

  constructor(private readonly options: BehindProxyOptions) {}

  accept(client: Socket): void {
    const { mutations, isStandby, accept, onActed } = this.options
    const mutants = [...mutations].filter((name) => !getClusterFault(name))
    if (mutants.length === 0) {
      accept(client)
      return
    }
    const stack = mutants.join('+') as MutantStack
    const connections =
      this.faulty.get(stack) ??
      new FaultyConnections(stack, { connect: () => this.connected(), isStandby }, onActed)
    this.faulty.set(stack, connections)
    connections.accept(client)
  }

  async close(): Promise<void> {
    for (const connections of this.faulty.values()) connections.end()
    await this.healthy?.close()
  }

  private connected(): Promise<Socket> {
    this.healthy ??= new Loopback(this.options.accept)
    return this.healthy.connect()
  }
}
