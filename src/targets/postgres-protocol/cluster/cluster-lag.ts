import type { Arrival } from '../../../core/target.js'
import { WaitLimit } from './wait-limit.js'

/** A node is no longer waited for once it has shown this many writes at the first look. */
const PROMPT_WAITS_MIN = 10

/** What the waits for the writes of one address have shown. */
export class NodeLag {
  hasLagged = false
  private promptCount = 0

  get isPrompt(): boolean {
    return !this.hasLagged && this.promptCount >= PROMPT_WAITS_MIN
  }

  record(arrival: Arrival): void {
    this.hasLagged ||= arrival === 'late'
    if (arrival === 'prompt') this.promptCount += 1
  }
}

/** What is known about a cluster's lag. All workers of a command share it. */
export class ClusterLag {
  /** A slow recovery must not shorten the waits of healthy cases. */
  readonly limits: Readonly<Record<'healthy' | 'recovering', WaitLimit>>
  private readonly nodes = new Map<string, NodeLag>()

  constructor(readonly maxLagMs: number) {
    this.limits = { healthy: new WaitLimit(maxLagMs), recovering: new WaitLimit(maxLagMs) }
  }

  of({ address }: { readonly address: string }): NodeLag {
    return this.nodes.getOrInsertComputed(address, () => new NodeLag())
  }
}
