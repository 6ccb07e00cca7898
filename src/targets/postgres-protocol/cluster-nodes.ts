import type { NodeChoice } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import type { NodeAddress, Scope } from '../../core/target.js'
import { rotatesCases, type Topology } from '../../core/topology.js'
import { type LeaderSources, LeaderTracker } from './cluster/leader-tracker.js'
import { selectWriters } from './cluster/resolve-topology.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { findLeaderAmong, isTrueResult } from './detect-server.js'
import { MAY_BE_REJECTED } from './pg-link.js'
import { describeFailureReason, PgNode } from './pg-node.js'
import { waitForReplay } from './replay.js'
import type { ConnectionSettings } from './settings/connection-settings.js'

/** Splits `db1:5432` or `[::1]:5432`. */
export function splitAddress(address: string): { readonly host: string; readonly port: string } {
  const at = address.lastIndexOf(':')
  return { host: address.slice(0, at).replace(/^\[(.*)\]$/, '$1'), port: address.slice(at + 1) }
}

/** Returns the settings that reach a different address with the same login. */
export function moveToAddress(settings: ConnectionSettings, address: string): ConnectionSettings {
  const { hostAddress, standsFor, others, sessionAttributes, ...login } = settings
  const { host, port } = splitAddress(address)
  return { ...login, host, port: Number(port) }
}

export interface ClusterLayout extends Omit<LeaderSources, 'leaderQuery'> {
  readonly topology?: Topology
  /** The nodes behind an entry URL. No session runs on them. */
  readonly members?: readonly PgNode[]
}

/** The nodes of an endpoint. Decides which node serves which purpose. */
export class ClusterNodes {
  readonly all: readonly PgNode[]
  readonly leaders: LeaderTracker
  /** The hosts that may accept writes. */
  private readonly writable: readonly PgNode[]
  /** The scopes that run on the leader because their own node is unavailable. */
  private readonly moved = new Set<string>()
  /** The nodes on which scopes continue after a fault step. */
  private readonly pinned = new Map<string, PgNode>()

  private writersOpened = 0

  /** `hosts` are those of the URL. */
  constructor(
    private readonly hosts: readonly PgNode[],
    private readonly behavior: Profile,
    private readonly layout: ClusterLayout = {},
  ) {
    this.all = [...new Set([...hosts, ...(layout.members ?? [])])]
    this.writable = selectWriters(hosts, layout.topology?.writes ?? 'all')
    this.leaders = new LeaderTracker(this.writable, {
      ...layout,
      leaderQuery: behavior.leaderQuery,
    })
  }

  /**
   * Returns the node at an address from the config file. If the address is not in the URL, the node
   * uses the URL's login, and only supports connection attempts.
   */
  findNodeAt(address: string): PgNode {
    return this.all.find((node) => node.address === address) ?? this.createNodeAt(address)
  }

  /** Returns a node with the URL's login and with connections of its own. */
  createNodeAt(address: string): PgNode {
    const { settings, limits } = this.all[0] as PgNode
    return new PgNode(moveToAddress(settings, address), this.behavior, limits.cancelGraceMs)
  }

  /** The nodes that hold the objects of a case, starting with its home. */
  async having(scope: Scope): Promise<readonly PgNode[]> {
    const home = await this.homeOf(scope)
    const others = omitStopped(this.all, scope).filter((node) => node !== home)
    return this.hasLocalTables ? [home] : [home, ...others]
  }

  /** The node through which a case's schema is created and dropped. */
  async homeOf(scope: Scope): Promise<PgNode> {
    return this.findOwnNode(scope) ?? this.leader()
  }

  /** Call it when a case's home does not accept a write. The case then runs on the leader. */
  abandonHome({ schema }: Scope): void {
    this.moved.add(schema)
    this.leaders.invalidate()
  }

  /** Opens all further sessions of a case on this node. */
  pinHome({ schema }: Scope, node: PgNode): void {
    this.pinned.set(schema, node)
  }

  release({ schema }: Scope): void {
    this.pinned.delete(schema)
    this.moved.delete(schema)
  }

  /** The nodes to which goldeneye may send writes now. */
  async listWriters(): Promise<readonly PgNode[]> {
    const isLeaderOnly = this.layout.topology?.writes === 'leader' && !this.hasLocalTables
    return isLeaderOnly ? [await this.leader()] : this.writable
  }

  /**
   * Picks the node for a session. Unless reads are linearizable, the sessions of a case share its
   * home, except for those that may read stale data. If followers are read-only, a session goes to
   * one only if the plan asks for a reader or for a node by number. Throws ConnectFailure if a
   * leader is needed and there is none, because a follower would reject all writes.
   */
  async forSession(
    choice: NodeChoice | NodeAddress,
    { opened, mayLag }: { readonly opened: number; readonly mayLag: boolean },
    scope: Scope,
  ): Promise<PgNode> {
    if (typeof choice === 'object') return this.findNodeAt(choice.address)
    const hosts = omitStopped(this.hosts, scope)
    const { reads, followers } = this.behavior
    if (hosts.length === 1 || this.staysAtHome(scope)) return this.homeOf(scope)
    if (choice === 'writer' && scope.spreadsWriters)
      return pickInTurn(omitStopped(this.writable, scope), this.writersOpened++)
    const isReader = choice === 'reader' || typeof choice === 'number'
    const needsHome =
      (followers === 'read-only' && !isReader) || (reads === 'local' && !(mayLag && isReader))
    if (needsHome) {
      const home = this.findOwnNode(scope) ?? (await this.leaders.wait())
      if (home || !this.leaders.hadLeader) return home ?? pickInTurn(this.writable, 0)
      throw new ConnectFailure('No node accepts writes.', 'Check the cluster logs.')
    }
    if (typeof choice === 'number') return pickInTurn(hosts, choice)
    if (choice === 'any' || choice === 'writer') return pickInTurn(hosts, opened)
    const home = await this.homeOf(scope)
    if (choice === 'leader') return home
    return pickInTurn(hosts, hosts.indexOf(home) + 1 + (opened % (hosts.length - 1)))
  }

  /** Returns a second node for a case whose sessions would otherwise share one, if several accept writes. */
  findPeer(scope: Scope): PgNode | undefined {
    const home = this.findOwnNode(scope)
    if (!home || this.staysAtHome(scope)) return undefined
    const writable = omitStopped(this.writable, scope)
    const peer = pickInTurn(writable, writable.indexOf(home) + 1)
    return peer === home ? undefined : peer
  }

  /** The node that accepts writes, or the first one that might if there is no leader. */
  async leader(): Promise<PgNode> {
    return (await this.leaders.wait()) ?? pickInTurn(this.writable, 0)
  }

  /** The current leader, or undefined if there is none. Behind an entry URL, it is one of the nodes. */
  leaderNow(): Promise<PgNode | undefined> {
    const { members } = this.layout
    return members ? findLeaderAmong(members, this.behavior) : this.leaders.find()
  }

  /** The node whose turn it is. Undefined if the case follows the leader. */
  findOwnNode(scope: Scope): PgNode | undefined {
    const { schema, turn } = scope
    if (this.pinned.has(schema)) return this.pinned.get(schema)
    if (this.hasLocalTables) return pickInTurn(this.writable, turn ?? 0)
    if (turn === undefined || this.moved.has(schema)) return undefined
    if (!rotatesCases(this.layout.topology)) return undefined
    const own = pickInTurn(this.writable, turn)
    const working = omitStopped(this.writable, scope)
    return working.includes(own) ? own : pickInTurn(working, turn)
  }

  /**
   * Returns undefined if all nodes respond, exactly one is the leader, and (on PostgreSQL) the
   * standbys have caught up with it.
   */
  async whyUnhealthy(): Promise<string | undefined> {
    const { leaderQuery = 'SELECT true' } = this.behavior
    const { members = this.hosts } = this.layout
    const answers = await Promise.all(
      members.map(async (node) => ({
        node,
        answer: await node.query(leaderQuery, { expects: MAY_BE_REJECTED }),
      })),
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
    const flushed = await leader.node.query('SELECT pg_current_wal_flush_lsn()', {
      expects: MAY_BE_REJECTED,
    })
    if (flushed.kind === 'error') return undefined
    const others = members.filter((node) => node !== leader.node)
    const reasons = await Promise.all(
      others.map(async (node) => {
        const reason = await waitForReplay(node, leader.node)
        return reason && `${node.address}: ${reason}`
      }),
    )
    return reasons.find((reason) => reason !== undefined)
  }

  /** Whether no other node may serve the case's sessions. */
  private staysAtHome({ schema, hasDatabases }: Scope): boolean {
    const hasLocalDatabases = hasDatabases && this.layout.topology?.databases === 'local'
    return hasLocalDatabases || this.hasLocalTables || this.pinned.has(schema)
  }

  /** Whether each node has its own, unshared tables. */
  private get hasLocalTables(): boolean {
    return this.behavior.tables === 'local'
  }
}

/** Returns all nodes if none of them still works. */
function omitStopped(nodes: readonly PgNode[], { stoppedNodes = [] }: Scope): readonly PgNode[] {
  const working = nodes.filter(({ address }) => !stoppedNodes.includes(address))
  return working.length > 0 ? working : nodes
}

function pickInTurn(nodes: readonly PgNode[], turn: number): PgNode {
  return nodes[turn % nodes.length] as PgNode
}
