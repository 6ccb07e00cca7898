/**
 * What a read is guaranteed to see, from weakest to strongest.
 *
 * - `eventual`: every write that is older than the maximum lag.
 * - `local`: also every write that the same node has acknowledged.
 * - `linearizable`: every write that any node has acknowledged.
 */
export const READ_CONSISTENCIES = ['eventual', 'local', 'linearizable'] as const

export const DEFAULT_MAX_LAG_MS = 5_000

/** How the nodes of a target relate to each other. Only `writes`, a capability, is ever detected. */
export interface Topology {
  readonly tables: 'replicated' | 'local'
  /** The hosts of the URL that accept writes: all of them, one at a time, or those with these addresses. */
  readonly writes: 'all' | 'leader' | readonly string[]
  readonly reads: (typeof READ_CONSISTENCIES)[number]
  /** How long the nodes may take to agree after the last write. */
  readonly maxLagMs: number
  /** The URL is an entry point, such as a load balancer, and the nodes behind it are only read. */
  readonly hasEntry?: boolean
}

/** The `cluster` settings of a target in the config file. */
export interface ClusterSettings extends Partial<Omit<Topology, 'hasEntry'>> {
  readonly leaderQuery?: string
  /** The addresses of the nodes behind the URL. */
  readonly nodes?: readonly string[]
}

/** Whether all sessions of a case share one node, which differs from case to case. */
export function rotatesCases(topology: Topology | undefined): boolean {
  if (!topology) return false
  const { tables, writes, reads } = topology
  if (tables === 'local') return true
  return writes === 'all' ? reads !== 'linearizable' : writes !== 'leader' && writes.length > 1
}
