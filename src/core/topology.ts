import { firstLine } from './clip.js'
import { type Failure, isInternalError, type Reply } from './outcome.js'

/**
 * What a read is guaranteed to see, from weakest to strongest.
 *
 * - `eventual`: every write that is older than the maximum lag.
 * - `local`: also every write that the same node has acknowledged.
 * - `linearizable`: every write that any node has acknowledged.
 */
export const READ_CONSISTENCIES = ['eventual', 'local', 'linearizable'] as const

/**
 * The writes that every node applies in the order of their commits: those of one table, as with one
 * Raft group per table, or all.
 */
export const WRITE_ORDERS = ['per-table', 'total'] as const

export const DEFAULT_MAX_LAG_MS = 5_000
export const DEFAULT_RETRY_MS = 5_000

/** How the nodes of a target relate to each other. Only `writes`, a capability, is ever detected. */
export interface Topology {
  readonly tables: 'replicated' | 'local'
  /** Set if an attached database exists only on the node that attached it. */
  readonly databases?: 'local'
  /** The hosts of the URL that accept writes: all of them, one at a time, or those with these addresses. */
  readonly writes: 'all' | 'leader' | readonly string[]
  readonly reads: (typeof READ_CONSISTENCIES)[number]
  /** Set only if it was declared. */
  readonly order?: (typeof WRITE_ORDERS)[number]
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
  /** The errors that clients retry, besides SQLSTATE 40001. */
  readonly retryable?: readonly ErrorPattern[]
  readonly retryForMs?: number
  /** Set if a conflict between transactions may be reported as late as the COMMIT. */
  readonly conflicts?: 'commit'
  /** The errors with which the server declines statements on purpose. */
  readonly rejections?: readonly (ErrorPattern & { readonly during?: 'upgrade' })[]
}

/** An error must match every field that is set. */
export interface ErrorPattern {
  readonly sqlstate?: string
  /** A part of the message's first line, in any case. */
  readonly message?: string
}

/** No pattern matches an internal error of DuckDB. Later lines of a message may quote the statement. */
export function matchesError({ sqlstate, message = '' }: ErrorPattern, failure: Failure): boolean {
  if (isInternalError(failure) || (sqlstate && sqlstate !== failure.sqlstate)) return false
  return firstLine(failure.message).toLowerCase().includes(message.toLowerCase())
}

/** Sets `Reply.rejection` if the reply has an error that the user declared. */
export function markDeclaredRejection(
  reply: Reply,
  rejections: ClusterSettings['rejections'] = [],
): Reply {
  const matching = rejections.filter((pattern) =>
    reply.outcomes.some((one) => one.kind === 'error' && matchesError(pattern, one)),
  )
  if (matching.length === 0) return reply
  return { ...reply, rejection: matching.every(({ during }) => during) ? 'upgrade' : 'declared' }
}

/** An entry point comes first among a target's addresses, but is no node. */
export function listRealNodes(facts: {
  readonly nodes: readonly string[]
  readonly topology?: Pick<Topology, 'hasEntry'>
}): readonly string[] {
  return facts.nodes.slice(facts.topology?.hasEntry ? 1 : 0)
}

/** Whether the sessions of a case, except for concurrent writers, share one node, which differs from case to case. */
export function rotatesCases(topology: Topology | undefined): boolean {
  if (!topology) return false
  const { tables, writes, reads } = topology
  if (tables === 'local') return true
  return writes === 'all' ? reads !== 'linearizable' : writes !== 'leader' && writes.length > 1
}

/** Whether a session could miss a write that was acknowledged at the same address, although the server is correct. */
export function needsBarrier({ tables, writes, reads, hasEntry }: Topology): boolean {
  if (tables === 'local' || reads === 'linearizable') return false
  return hasEntry === true || (reads === 'eventual' && writes !== 'leader')
}
