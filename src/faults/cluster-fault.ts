/** Which node is faulty: one follower, any leader after the first, or each node that was paused or down. */
export type FaultyNode = 'follower' | 'next-leader' | 'returned'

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
  /** The node serves a read before it has applied the writes that the read must see. */
  | { readonly kind: 'reads-early'; readonly node: FaultyNode }
  /**
   * The last `last` matching log entries are skipped or duplicated: on any starting node, on a
   * wiped node, or on all nodes after a loss of majority.
   */
  | (WrongTimes & {
      readonly kind: 'starts'
      readonly where: 'anywhere' | 'wiped' | 'no-majority'
      readonly statements: RegExp
      readonly last: number
    })
  /**
   * When a node is killed, the writes that only the leader has are lost, or its clients' last
   * writes are repeated.
   */
  | { readonly kind: 'ends'; readonly writes: 'lost' | 'repeated' }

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
