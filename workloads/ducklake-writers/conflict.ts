import { abortsOnConflict, type SnapshotChange } from '../ducklake-metadata/catalog/change.js'

/** A DuckLake client retries a failed commit only if the error has one of these words. */
const RETRY_WORDS = ['primary key', 'unique', 'conflict', 'concurrent'] as const

export function isRetried(message: string): boolean {
  const lower = message.toLowerCase()
  return RETRY_WORDS.some((word) => lower.includes(word))
}

/** Sets the touched files on each delete in the other clients' changes. */
export function setFilesOnDeletes(
  theirs: readonly SnapshotChange[],
  files: readonly number[],
): readonly SnapshotChange[] {
  return theirs.map((change) =>
    change.kind === 'deleted_from_table' ? { ...change, files } : change,
  )
}

/**
 * Returns why the client aborts, such as `inserted_into_table met dropped_table`, or undefined if
 * it can retry.
 */
export function findConflictReason(
  mine: readonly SnapshotChange[],
  theirs: readonly SnapshotChange[],
): string | undefined {
  for (const change of mine) {
    const other = theirs.find((one) => abortsOnConflict([change], [one]))
    if (other) return `${change.kind} met ${other.kind}`
  }
  return undefined
}
