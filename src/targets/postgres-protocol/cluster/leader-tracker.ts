import { setTimeout as pause } from 'node:timers/promises'
import { isSuccess } from '../../../core/outcome.js'
import { findLeaderAmong } from '../detect-server.js'
import type { PgNode } from '../pg-node.js'
import { probeWrite } from './write-probe.js'

/**
 * Delays between attempts to find a leader. An election can take as long as their sum. They are
 * short, because they add to the measured write outage.
 */
const NEXT_LEADER_WAITS_MS = [0, 250, 500, ...Array<number>(15).fill(1000)]

/** A paused node does not respond, so the next one is tried after this time. */
const PROBE_WAIT_MS = 2_000

export interface LeaderSources {
  readonly leaderQuery?: string
  /** The name for the schemas that test whether a node accepts writes. Without it, no node is tested. */
  readonly probeName?: string
  /** A node that is known to accept writes. */
  readonly preferred?: PgNode
}

/**
 * Follows the node that accepts writes. It asks the leader query, or else the user's command, or
 * else takes the first node that accepts a write, starting with the previous leader.
 */
export class LeaderTracker {
  /** Runs `faults.leader` and returns the address. */
  private command: (() => Promise<string | undefined>) | undefined
  /** The last known leader. Once there was one, it is worth waiting for the next. */
  private last: PgNode | undefined
  private isStale = false
  /** Concurrent callers share one search. */
  private search: Promise<PgNode | undefined> | undefined
  /** The write probes that have not returned yet. */
  private readonly probes = new Map<PgNode, Promise<boolean>>()

  constructor(
    private readonly candidates: readonly PgNode[],
    private readonly sources: LeaderSources,
  ) {
    this.last = sources.preferred
  }

  get hadLeader(): boolean {
    return this.last !== undefined
  }

  useCommand(command: () => Promise<string | undefined>): void {
    this.command = command
    this.invalidate()
  }

  /** Call it when the leader may have moved. */
  invalidate(): void {
    this.isStale = true
  }

  /** Finds the leader. If the previous one is gone, waits for a new one. */
  async wait(): Promise<PgNode | undefined> {
    const over = this.candidates[0]?.settings.over
    for (const waitMs of this.hadLeader ? NEXT_LEADER_WAITS_MS : [0]) {
      if (waitMs > 0) await pause(waitMs, undefined, { signal: over }).catch(() => undefined)
      const leader = await this.find()
      if (leader || over?.aborted) return leader
    }
    return undefined
  }

  /** The current leader, or undefined if there is none. */
  async find(): Promise<PgNode | undefined> {
    if (this.candidates.length <= 1) return this.candidates[0]
    const isFailing = this.candidates.some(({ mayFail }) => mayFail)
    // Commands and write probes are too expensive to repeat for every session.
    const isCached = this.sources.leaderQuery === undefined && !this.isStale && !isFailing
    if (isCached && this.last) return this.last
    this.search ??= this.ask().finally(() => {
      this.search = undefined
    })
    const leader = await this.search
    this.last = leader ?? this.last
    this.isStale = leader === undefined || isFailing
    return leader
  }

  private async ask(): Promise<PgNode | undefined> {
    const { candidates, sources, last } = this
    if (sources.leaderQuery !== undefined) return findLeaderAmong(candidates, sources)
    const address = await this.command?.()
    const named = candidates.find((node) => node.address === address)
    if (named || sources.probeName === undefined) return named ?? last ?? candidates[0]
    for (const node of new Set([...(last ? [last] : []), ...candidates]))
      if (await this.acceptsWrites(node, sources.probeName)) return node
    return undefined
  }

  private acceptsWrites(node: PgNode, probeName: string): Promise<boolean> {
    const probe =
      this.probes.get(node) ??
      probeWrite(node, probeName)
        .then(isSuccess)
        .finally(() => this.probes.delete(node))
    this.probes.set(node, probe)
    return node.mayFail ? Promise.race([probe, pause(PROBE_WAIT_MS, false, { ref: false })]) : probe
  }
}
