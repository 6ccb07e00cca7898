import type { Transaction } from '../../src/building-blocks.js'
import { type Contents, NONE } from './contents.js'
import {
  addSessions,
  buildDependencies,
  type Dependencies,
  FOLLOWS,
  MISSES,
  OVERWRITES,
  READS,
} from './dependencies.js'
import { type DependencyPath, findImpossiblePaths, type Times } from './walks.js'

export interface OrderAnomaly {
  readonly what:
    | 'lost'
    | 'stale'
    | 'overwritten-in-circles'
    | 'read-in-circles'
    | 'back-in-time'
    | 'read-in-part'
    | 'seen-in-two-orders'
    | 'not-serializable'
  readonly by: readonly number[]
  readonly names: readonly string[]
}

/** The visibility guarantees between an endpoint's transactions. */
export interface Visibility {
  /**
   * Whether a transaction ran on a node that may show commits in a different order than the leader,
   * as PostgreSQL standbys do.
   */
  readonly isApart: (one: Transaction) => boolean
  /** Whether such a node may also miss acknowledged commits. */
  readonly mayLag: boolean
  readonly isSerializable: boolean
}

const ALL = OVERWRITES | READS | FOLLOWS | MISSES

/** Finds an anomaly that no transaction order explains: first on the leader, then on the other nodes. */
export function findOrderAnomaly(
  transactions: readonly Transaction[],
  contents: Contents,
  { isApart, mayLag, isSerializable }: Visibility,
): OrderAnomaly | undefined {
  const apart = transactions.map(isApart)
  const isThere = (by: number) => !apart[by]
  const own = buildDependencies(contents, { isThere, reads: isThere })
  const times = {
    began: transactions.map(getBeginPosition),
    ended: transactions.map(getEndPosition),
  }
  const found = findAnomalyInGraph(own, times, { contents, isSerializable })
  if (found || !apart.includes(true)) return found
  // The leader's rw dependencies say nothing about the order in which another node shows commits.
  const others = buildDependencies(contents, { isThere: () => true, reads: (by) => !isThere(by) })
  addSessions(others, transactions, (by) => !isThere(by))
  const timesApart = {
    began: times.began.map((at, by) => (apart[by] && mayLag ? 0 : at)),
    ended: times.ended.map((at, by) => (apart[by] ? Infinity : at)),
  }
  return findAnomalyInGraph(others, timesApart, { contents, isSerializable: false })
}

function getBeginPosition({ beganAt }: Transaction): number {
  return beganAt
}

function getEndPosition({ endedAt }: Transaction): number {
  return endedAt
}

interface Judged {
  readonly contents: Contents
  readonly isSerializable: boolean
}

/**
 * Real time is checked by snapshot isolation rules at every level, because a serial order need not
 * match real time.
 */
function findAnomalyInGraph(
  all: Dependencies,
  times: Times,
  judged: Judged,
): OrderAnomaly | undefined {
  const waysOf = (kinds: number, isSerializable = false) =>
    findImpossiblePaths(all, times, { kinds, isSerializable })
  const { circle, toPast } = waysOf(ALL)
  if (toPast) return describeAnomaly(all, toPast, judged, classifyMissedWrite(all, toPast, judged))
  if (circle) {
    // Cycles with fewer dependency types are more severe: report G0 before G1c.
    const mostSevere = waysOf(OVERWRITES).circle ?? waysOf(OVERWRITES | READS).circle ?? circle
    return describeAnomaly(all, mostSevere, judged, classifyCycle(all, mostSevere))
  }
  const skew = judged.isSerializable ? waysOf(ALL, true).circle : undefined
  return skew && describeAnomaly(all, skew, judged, 'not-serializable')
}

function classifyMissedWrite(
  { kinds, values }: Dependencies,
  way: DependencyPath,
  { contents }: Judged,
) {
  const missed = way.filter((one) => kinds[one] === MISSES).map((one) => values[one] ?? NONE)
  return missed.every((value) => contents.isSeen[value]) ? 'stale' : 'lost'
}

function classifyCycle({ kinds }: Dependencies, way: DependencyPath): OrderAnomaly['what'] {
  const has = (kind: number) => way.filter((one) => kinds[one] === kind).length
  if (has(FOLLOWS) > 0) return 'back-in-time'
  if (has(MISSES) === 1) return 'read-in-part'
  if (has(MISSES) > 1) return 'seen-in-two-orders'
  return has(READS) > 0 ? 'read-in-circles' : 'overwritten-in-circles'
}

function describeAnomaly(
  { from, to, values }: Dependencies,
  way: DependencyPath,
  { contents }: Judged,
  what: OrderAnomaly['what'],
): OrderAnomaly {
  const by = new Set(way.flatMap((one) => [from[one] ?? NONE, to[one] ?? NONE]))
  const keys = new Set(way.map((one) => contents.keys[values[one] ?? NONE] ?? NONE))
  const names = [...keys].flatMap((key) => contents.names[key] ?? [])
  return { what, by: [...by], names }
}
