import type { Socket } from 'node:net'
import { getProxyFault, type OnActed } from '../mutants.js'
import { type MutantStack, parseMutants } from '../stack.js'
import { Conversation, type ConversationOptions } from './conversation.js'
import type { FaultyServer } from './fault.js'
import { Loopback } from './loopback.js'

/**
 * The client connections to one server, through a chain of proxies. Each mutant has its own proxy,
 * so it tracks the protocol state just as it does alone. The owner must call `end`.
 */
export class FaultyConnections {
  private readonly open = new Set<Conversation>()
  private readonly links: Loopback[] = []
  private readonly outermost: ConversationOptions

  constructor(
    stack: MutantStack,
    { connect, isStandby }: Pick<FaultyServer & ConversationOptions, 'connect' | 'isStandby'>,
    report?: OnActed,
  ) {
    this.outermost = parseMutants(stack)
      .map((name) => {
        const onActed = () => report?.(name)
        const fault = getProxyFault(name)({ isStandby, onActed })
        return { connect, fault, onActed, cancelled: new Map() }
      })
      .reduceRight((inner, outer) => {
        const link = new Loopback((socket) => this.serve(socket, inner))
        this.links.push(link)
        return { ...outer, connect: () => link.connect() }
      })
  }

  accept(client: Socket): void {
    this.serve(client, this.outermost)
  }

  end(): void {
    for (const conversation of this.open) conversation.end()
    for (const link of this.links) void link.close()
  }

  private serve(client: Socket, options: ConversationOptions): void {
    const conversation = new Conversation(client, options)
    this.open.add(conversation)
    client.once('close', () => this.open.delete(conversation))
  }
}
