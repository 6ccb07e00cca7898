import { setTimeout as pause } from 'node:timers/promises'
import type { NodeChoice } from '../../model/plan.js'
import type { Profile } from '../../model/profile.js'
import type { NodeAddress, Scope } from '../../model/target.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { findLeaderAmong, isTrueResult } from './detect-server.js'
import { describeFailureReason, PgNode } from './pg-node.js'
import { waitForReplay } from './replay.js'

/**
 * Delays between attempts to find a leader. An election can take as long as their sum. They are
 * short, because they add to the measured write outage.
 */
const NEXT_LEADER_WAITS_MS = [0, 250, 500, ...Array<number>(15).fill(1000)]

/** Splits `db1:5432` or `[::1]:5432`. */
export function splitAddress(address: string): { readonly host: string; readonly port: string } {
  const at = address.lastIndexOf(':')
  return { host: address.slice(0, at).replace(/^\[(.*)\]$/, '$1'), port: address.slice(at + 1) }
}

/** The nodes of an endpoint. Decides which node serves which purpose. */
export class ClusterNodes {
  /** Whether a leader was ever found. If so, it is worth waiting for the next one. */
  private hasLeader = false

  constructor(
    readonly all: readonly PgNode[],
    private readonly behavior: Profile,
  ) {}

  /**
   * Returns the node at an address from the config file. If the address is not in the URL, the node
   * uses the URL's login, and only supports connection attempts.
   */
  findNodeAt(address: string): PgNode {
    const known = this.all.find((node) => node.address === address)
    if (known) return known
    const { settings, limits } = this.all[0] as PgNode
    const { hostAddress, standsFor, others, sessionAttributes, ...login } = settings
    const { host, port } = splitAddress(address)
    return new PgNode({ ...login, host, port: Number(port) }, this.behavior, limits.cancelGraceMs)
  }

  /** The nodes that hold the objects of a case. */
  having(scope: Scope): readonly PgNode[] {
    return this.hasLocalTables
      ? [this.all[(scope.turn ?? 0) % this.all.length] as PgNode]
      : this.all
  }

  /** The node on which a case's schema is created and dropped. */
  async homeOf(scope: Scope): Promise<PgNode> {
    return this.hasLocalTables ? (this.having(scope)[0] as PgNode) : this.leader()
  }

  /** The nodes on which the objects of all cases can be dropped. */
  async homes(): Promise<readonly PgNode[]> {
    return this.hasLocalTables ? this.all : [await this.leader()]
  }

  /**
   * Picks the node for a session. With local reads, only the leader sees a write immediately, so
   * all sessions go there unless they may read stale data. If followers are read-only, a session
   * goes to one only if the plan asks for a reader or for a node by number. Throws ConnectFailure
   * if a leader is needed and there is none, because a follower would reject all writes.
   */
  async forSession(
    choice: NodeChoice | NodeAddress,
    { opened, mayLag }: { readonly opened: number; readonly mayLag: boolean },
    scope: Scope,
  ): Promise<PgNode> {
    if (typeof choice === 'object') return this.findNodeAt(choice.address)
    const { all } = this
    const { reads, followers } = this.behavior
    const isReader = choice === 'reader' || typeof choice === 'number'
    const needsLeader =
      (followers === 'read-only' && !isReader) || (reads === 'local' && !(mayLag && isReader))
    if (this.hasLocalTables || all.length === 1) return this.homeOf(scope)
    if (needsLeader) {
      const leader = await this.waitForLeader()
      if (leader || !this.hasLeader) return leader ?? (all[0] as PgNode)
      throw new ConnectFailure('No node takes writes.', 'Check the cluster logs.')
    }
    if (typeof choice === 'number') return all[choice % all.length] as PgNode
    if (choice === 'any') return all[opened % all.length] as PgNode
    const leader = await this.leader()
    if (choice === 'leader') return leader
    const next = all.indexOf(leader) + 1 + (opened % (all.length - 1))
    return all[next % all.length] as PgNode
  }

  /** The node that accepts writes, or the first node if there is no leader. */
  async leader(): Promise<PgNode> {
    return (await this.waitForLeader()) ?? (this.all[0] as PgNode)
  }

  /** Finds the leader. If the previous one is gone, waits for a new one. */
  private async waitForLeader(): Promise<PgNode | undefined> {
    const over = this.all[0]?.settings.over
    for (const waitMs of this.hasLeader ? NEXT_LEADER_WAITS_MS : [0]) {
      if (waitMs > 0) await pause(waitMs, undefined, { signal: over }).catch(() => undefined)
      const leader = await this.leaderNow()
      if (leader) this.hasLeader = true
      if (leader || over?.aborted) return leader
    }
    return undefined
  }

  /**
   * The current leader, or undefined if there is none. Returns the first node if the endpoint
   * cannot report roles.
   */
  leaderNow(): Promise<PgNode | undefined> {
    return findLeaderAmong(this.all, this.behavior)
  }

  /**
   * Returns undefined if all nodes respond, exactly one is the leader, and (on PostgreSQL) the
   * standbys have caught up with it.
   */
  async whyUnhealthy(): Promise<string | undefined> {
    const { leaderQuery = 'SELECT true' } = this.behavior
    const answers = await Promise.all(
      this.all.map(async (node) => ({ node, answer: await node.query(leaderQuery) })),
    )
    const lost = answers.find(({ answer }) => answer.kind !== 'rows')
    if (lost) return `${lost.node.address}: ${describeFailureReason(lost.answer)}`
    if (this.behavior.leaderQuery === undefined) return undefined
    // A leader that was paused still reports itself as the leader until it learns of its successor.
    const [leader, second] = answers.filter(({ answer }) => isTrueResult(answer))
    if (!leader) return 'no node is the leader'
    if (second)
      return `both ${leader.node.address} and ${second.node.address} claim to be the leader`
    // Only PostgreSQL has this function.
    const flushed = await leader.node.query('SELECT pg_current_wal_flush_lsn()')
    if (flushed.kind === 'error') return undefined
    const others = this.all.filter((node) => node !== leader.node)
    const reasons = await Promise.all(
      others.map(async (node) => {
        const reason = await waitForReplay(node, leader.node)
        return reason && `${node.address}: ${reason}`
      }),
    )
    return reasons.find((reason) => reason !== undefined)
  }

  /** Whether each node has its own, unshared tables. */
  private get hasLocalTables(): boolean {
    return this.behavior.tables === 'local'
  }
}
