/**
 * Which node is faulty: every node, one follower, any leader after the first, each node that was paused or down,
 * or each node with a newer version than another one.
 */
export type FaultyNode = 'every' | 'follower' | 'next-leader' | 'returned' | 'upgraded'

/** How many times affected log entries are applied: skipped or duplicated. */
interface WrongTimes {
  readonly times: 0 | 2
}

/** A replication or recovery fault. The lab has a hook for each kind. */
export type ClusterFault =
  /** The node skips or duplicates one in `every` matching statements from other nodes. */
  | (WrongTimes & {
      readonly kind: 'executes'
      readonly node: FaultyNode
      readonly statements: RegExp
      readonly every: number
    })
  /** The node applies nothing from a matching statement on, until it restarts. */
  | { readonly kind: 'stops'; readonly node: FaultyNode; readonly statements: RegExp }
  /** The node executes its own clients' writes, but does not pass them on. */
  | { readonly kind: 'keeps-writes'; readonly node: FaultyNode }
  /** Volatile functions go into the log as they are, so that each node evaluates them. */
  | { readonly kind: 'logs-volatile' }
  /** The node serves a read before it has applied the writes that the read must see. */
  | { readonly kind: 'reads-early'; readonly node: FaultyNode }
  /**
   * The last `last` matching log entries are skipped or duplicated: on any starting node, on a
   * wiped or upgraded node, or on all nodes after a loss of majority.
   */
  | (WrongTimes & {
      readonly kind: 'starts'
      readonly where: 'anywhere' | 'wiped' | 'upgraded' | 'no-majority'
      readonly statements: RegExp
      readonly last: number
    })
  /**
   * When a node is killed, the writes that only the leader has are lost, or its clients' last
   * writes are repeated, or a part of their last transaction is applied on its own.
   */
  | { readonly kind: 'ends'; readonly writes: 'lost' | 'repeated' | 'split' }
  /** After the leader fails, writes are rejected for this long. */
  | { readonly kind: 'elects-slowly'; readonly ms: number }
  /** Writes are accepted although most nodes are down. */
  | { readonly kind: 'ignores-quorum' }
  /** An isolated node executes its clients' writes alone, and discards them when it reconnects. */
  | { readonly kind: 'writes-alone' }
  /** A starting node uses its stored log or snapshot without validating it. */
  | { readonly kind: 'trusts-storage'; readonly file: 'log' | 'snapshot' }
  /** Every node reports that it is ready, whatever its state. */
  | { readonly kind: 'always-ready' }
  /** A leader that is cut off from the other nodes keeps reporting that it is ready. */
  | { readonly kind: 'leader-stays-ready' }
  /** The last `last` matching log entries are missing from a backup. */
  | (WrongTimes & { readonly kind: 'backs-up'; readonly statements: RegExp; readonly last: number })

export interface ClusterMutant {
  readonly summary: string
  readonly cluster: ClusterFault
}

export function defineClusterMutant(summary: string, cluster: ClusterFault): ClusterMutant {
  return { summary, cluster }
}

export function defineFollowerMutant(
  summary: string,
  wrong: Omit<Extract<ClusterFault, { kind: 'executes' }>, 'kind' | 'node'>,
): ClusterMutant {
  return defineClusterMutant(summary, { kind: 'executes', node: 'follower', ...wrong })
}
