/** Faults by which a statement gets an answer that was right earlier. Known differences and the ids of findings hold these words. */
export const STALE = {
  node: 'a node gives stale reads',
  repeated: 'a prepared statement repeats its first answer',
  overwritten: "sessions overwrite each other's prepared statements",
} as const

/** Many other faults give the same answer to the small question of such a finding, so only its diagnosis identifies it. */
export function staleCause(diagnosis: string | undefined): string | undefined {
  return Object.values(STALE).find((one) => one === diagnosis)
}
