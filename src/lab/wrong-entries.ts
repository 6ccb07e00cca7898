import type { ClusterFault } from '../faults/cluster-fault.js'
import type { Entry, Execute } from './entry.js'

/** The entries for a node that starts. They are as they were unless a mutant is on that is about this. */
export function entriesAtStart(
  fault: ClusterFault | undefined,
  where: Extract<ClusterFault, { kind: 'starts' }>['where'],
  entries: Entry[],
): Entry[] {
  if (fault?.kind !== 'starts' || fault.where !== where) return entries
  const { statements, last, times } = fault
  const wrong = new Set(executing(entries, statements).slice(-last))
  return entries.map((entry) =>
    wrong.has(entry as Execute) ? { ...(entry as Execute), times } : entry,
  )
}

/**
 * A DELETE or the INSERT of a key does no harm the second time, and neither does an UPDATE of a row that is deleted later. Among so
 * many UPDATEs, some do.
 */
const REPEATED_COUNT = 50

/** With one mutant, the last UPDATEs of the clients of a node that is down. */
export function repeatedAtEnd(
  fault: ClusterFault | undefined,
  node: string,
  entries: readonly Entry[],
): readonly Entry[] {
  if (fault?.kind !== 'ends' || fault.writes !== 'repeated') return []
  return executing(entries, /^\s*update\b/i)
    .filter(({ session }) => session.startsWith(`${node}.`))
    .slice(-REPEATED_COUNT)
}

function executing(entries: readonly Entry[], statements: RegExp): readonly Execute[] {
  return entries.filter(
    (entry): entry is Execute => entry.kind === 'execute' && statements.test(entry.sql),
  )
}
