/** Diagnoses of stale results: a statement returns a result that was correct earlier. */
export const STALE = {
  node: 'a node gives stale reads',
  repeated: 'a prepared statement repeats its first answer',
  overwritten: "sessions overwrite each other's prepared statements",
} as const

/**
 * Bugs whose symptom varies with the statement. Known differences and finding ids contain these
 * strings, so they must not change.
 */
export const DIAGNOSES = {
  ...STALE,
  sharedConnection: 'all sessions share one connection',
  newConnection: 'each statement runs on a new connection',
  onlyFirst: 'only the first statement of a text is executed',
  onlyLast: 'only the last statement of a text is executed',
  keyword: 'a keyword inside a statement is taken for its command',
  inherited: 'a new session inherits the temporary tables of a closed one',
  searchPath: 'the search path of one session reaches another',
  olderTransaction: "as in DuckDB while another client's transaction is open",
  earlySnapshot: 'BEGIN takes the snapshot, before the first read',
  commitsAtEnd: 'a transaction that is open when its client disconnects is committed',
  executedTwice: 'a prepared statement is executed twice',
  nullParameter: 'a NULL parameter is taken for an empty text',
  parameterType: 'the declared type of a parameter is ignored',
  parameterText: 'the text of a parameter is changed',
  binaryParameter: 'a binary parameter is read as another value',
} as const

/** The subject ignores a kind of statement, or only its repetition. */
export interface NoEffect {
  readonly kind: string
  readonly isRepeated: boolean
}

export interface Diagnosed {
  /** The subject's bug, if an experiment has identified it: `an earlier SET has no effect`. */
  readonly diagnosis?: string
  /** Set if the diagnosis is that a statement has no effect. */
  readonly noEffect?: NoEffect
  /** The statements that had no effect. */
  readonly ignored?: readonly string[]
}

export function diagnoseNoEffect(
  kind: string,
  isRepeated = false,
): Required<Omit<Diagnosed, 'ignored'>> {
  const diagnosis = `${isRepeated ? 'a second' : 'an earlier'} ${kind} has no effect`
  return { diagnosis, noEffect: { kind, isRepeated } }
}

/** Returns the kind of statement that the subject ignores. Its synonyms count as one kind. */
export function findIgnoredKind({ noEffect }: Diagnosed = {}): string | undefined {
  const kind = noEffect?.kind
    .replace('START TRANSACTION', 'BEGIN')
    .replace(/RESET|SET search_path/, 'SET')
  return /^[A-Z ]+$/.test(kind ?? '') ? kind : undefined
}

/** Returns what a known difference stores as `cause`. Undefined if the diagnosis only describes a symptom. */
export function findRootCause(diagnosed: Diagnosed = {}): string | undefined {
  const kind = findIgnoredKind(diagnosed)
  return kind
    ? diagnoseNoEffect(kind, diagnosed.noEffect?.isRepeated).diagnosis
    : Object.values(DIAGNOSES).find((one) => one === diagnosed.diagnosis)
}

/** Many other bugs fail the same smoke check as a stale result, so only the diagnosis identifies such a finding. */
export function isStaleDiagnosis(diagnosis: string | undefined): boolean {
  return Object.values(STALE).some((one) => one === diagnosis)
}
