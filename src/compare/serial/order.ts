import type { Committed } from '../../core/client.js'
import type { Attempt, TellsOrder } from './attempts.js'

/** A problem with the commit order, or with the acknowledgments that clients received. */
export type OrderFault =
  /** No node could report the order. */
  | { readonly kind: 'unread' }
  | { readonly kind: 'same-position'; readonly position: number; readonly keys: readonly string[] }
  | { readonly kind: 'twice'; readonly key: string; readonly positions: readonly number[] }
  | { readonly kind: 'gap'; readonly position: number }
  /** An acknowledged commit is missing. */
  | {
      readonly kind: 'lost'
      readonly key: string
      readonly position: number
      readonly found: string | undefined
    }
  /** A commit was acknowledged at one position but is stored at a different one. */
  | {
      readonly kind: 'moved'
      readonly key: string
      readonly position: number
      readonly found: number
    }
  /** A commit exists although its client received an error. */
  | { readonly kind: 'failed'; readonly key: string; readonly position: number }
  /** A client read the state after a commit that does not exist. */
  | { readonly kind: 'vanished'; readonly position: number; readonly session: string }
  | { readonly kind: 'foreign'; readonly key: string | null; readonly position: number }
  /** `later` began after `earlier` was acknowledged, but precedes it in the order. */
  | { readonly kind: 'real-time'; readonly earlier: Committed; readonly later: Committed }

/** The position of the state that existed before the clients started. */
const FIRST_POSITION = 0

/**
 * Whether the problem is the endpoint's fault. The other problems only mean that the run has no
 * usable serial order.
 */
export function isWrong({ kind }: OrderFault): boolean {
  return kind !== 'unread' && kind !== 'foreign' && kind !== 'real-time' && kind !== 'gap'
}

/**
 * Lists the problems, most severe first. An empty list means that the commits can be replayed in
 * this order. O(n log n).
 */
export function faultsOf(
  order: TellsOrder | undefined,
  attempts: readonly Attempt[],
): readonly OrderFault[] {
  const writers = attempts.filter((attempt) => attempt.write !== undefined)
  // Two commits that were acknowledged for the same position are wrong whatever the stored order.
  const acks = writers.flatMap(({ write, end }) => (write && end === 'committed' ? write : []))
  const told = findSharedPositions(acks)
  if (!order || order.commits.length === 0) return [...told, { kind: 'unread' }]
  const commits = [...order.commits].sort((a, b) => a.position - b.position)
  const faults = [
    ...findDuplicateCommits(commits),
    ...checkAcknowledged(commits, writers),
    ...told,
    ...findUnexpectedCommits(commits, writers),
    ...findVanishedStates(commits, attempts),
    ...findGaps(commits),
    ...findRealTimeViolation(commits, writers),
  ]
  return faults.sort((a, b) => Number(isWrong(b)) - Number(isWrong(a)))
}

function findSharedPositions(commits: readonly Committed[]): readonly OrderFault[] {
  return [...Map.groupBy(commits, ({ position }) => position)].flatMap(([position, same]) => {
    const keys = same.map(({ key }) => key ?? 'none')
    const different = [...new Set(keys)]
    if (same.length === 1) return []
    return [{ kind: 'same-position', position, keys: different.length > 1 ? different : keys }]
  })
}

function findDuplicateCommits(commits: readonly Committed[]): readonly OrderFault[] {
  const keyed = commits.filter(({ key }) => key !== null)
  const keys = Map.groupBy(keyed, ({ key }) => key)
  return [
    ...findSharedPositions(commits),
    ...[...keys].flatMap(([key, same]): readonly OrderFault[] => {
      // If two commits share a position, the query returns their rows in every combination.
      const positions = [...new Set(same.map(({ position }) => position))]
      return positions.length > 1 ? [{ kind: 'twice', key: key ?? '', positions }] : []
    }),
  ]
}

function checkAcknowledged(
  commits: readonly Committed[],
  writers: readonly Attempt[],
): readonly OrderFault[] {
  const places = new Map(commits.map(({ key, position }) => [key, position]))
  const there = new Map(commits.map(({ key, position }) => [position, key]))
  return writers.flatMap(({ write, end }): readonly OrderFault[] => {
    if (!write?.key || end !== 'committed') return []
    const { key, position } = write
    const found = places.get(key)
    if (found === undefined)
      return [{ kind: 'lost', key, position, found: there.get(position) ?? undefined }]
    return found === position ? [] : [{ kind: 'moved', key, position, found }]
  })
}

function findUnexpectedCommits(
  commits: readonly Committed[],
  writers: readonly Attempt[],
): readonly OrderFault[] {
  const ends = new Map<string | null, Set<string>>()
  for (const { write, end = 'unknown' } of writers) {
    const key = write?.key ?? null
    ends.getOrInsert(key, new Set()).add(end)
  }
  return commits.flatMap(({ key, position }): readonly OrderFault[] => {
    if (position === FIRST_POSITION) return []
    const ended = ends.get(key)
    if (key === null || !ended) return [{ kind: 'foreign', key, position }]
    if (ended.has('committed') || ended.has('unknown')) return []
    return [{ kind: 'failed', key, position }]
  })
}

/** A state that a client has read must not disappear, whoever committed it. */
function findVanishedStates(
  commits: readonly Committed[],
  attempts: readonly Attempt[],
): readonly OrderFault[] {
  const there = new Set(commits.map(({ position }) => position))
  const read = attempts.find(({ position }) => position !== undefined && !there.has(position))
  if (read?.position === undefined) return []
  return [{ kind: 'vanished', position: read.position, session: read.session }]
}

function findGaps(commits: readonly Committed[]): readonly OrderFault[] {
  let expected = FIRST_POSITION
  for (const { position } of commits) {
    if (position > expected) return [{ kind: 'gap', position: expected }]
    expected = Math.max(expected, position + 1)
  }
  return []
}

/**
 * Finds the first real-time violation: a commit that began after another was acknowledged, but
 * precedes it in the order.
 */
function findRealTimeViolation(
  commits: readonly Committed[],
  writers: readonly Attempt[],
): readonly OrderFault[] {
  const wins = new Map(
    writers.flatMap((one) => (one.end === 'committed' && one.write ? [[one.write.key, one]] : [])),
  )
  let first: { readonly endedNs: bigint; readonly commit: Committed } | undefined
  for (const commit of commits.toReversed()) {
    const win = wins.get(commit.key)
    if (!win || commit.key === null) continue
    if (first && first.endedNs < win.beganNs) {
      return [{ kind: 'real-time', earlier: first.commit, later: commit }]
    }
    if (!first || win.endedNs < first.endedNs) first = { endedNs: win.endedNs, commit }
  }
  return []
}

/** An attempt that missed a commit that was acknowledged before the attempt began. */
export interface StaleRead {
  readonly attempt: Attempt
  readonly newest: Committed
}

/** Lists all stale reads, in the order in which the attempts began. O(n log n). */
export function staleReads(attempts: readonly Attempt[]): readonly StaleRead[] {
  const acks = attempts
    .filter(({ write, end }) => write !== undefined && end === 'committed')
    .toSorted(createTimeComparator((one) => one.endedNs))
  const reads = attempts
    .filter(({ position }) => position !== undefined)
    .toSorted(createTimeComparator((one) => one.beganNs))
  const stale: StaleRead[] = []
  let at = 0
  let newest: Committed | undefined
  for (const attempt of reads) {
    for (let ack = acks[at]; ack && ack.endedNs < attempt.beganNs; ack = acks[at]) {
      if (ack.write && ack.write.position > (newest?.position ?? -1)) newest = ack.write
      at += 1
    }
    if (newest && (attempt.position ?? 0) < newest.position) stale.push({ attempt, newest })
  }
  return stale
}

function createTimeComparator(timeOf: (one: Attempt) => bigint) {
  return (a: Attempt, b: Attempt) => Number(timeOf(a) - timeOf(b))
}
