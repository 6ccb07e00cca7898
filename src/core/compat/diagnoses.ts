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

/** How headlines show the stored diagnoses that are unclear, or that claim more than goldeneye has tested. */
const IN_HEADLINE: Readonly<Record<string, string>> = {
  // A pool that assigns a connection per statement gives the same result in this experiment.
  [DIAGNOSES.sharedConnection]: 'sessions do not have a dedicated connection',
  // goldeneye closes sessions with Terminate, like drivers do. The server may handle a broken
  // socket differently.
  [DIAGNOSES.commitsAtEnd]: 'an open transaction is committed when its client sends Terminate',
  [DIAGNOSES.node]: 'a node returns stale reads',
  [DIAGNOSES.repeated]: 'a prepared statement keeps returning its first result',
  [DIAGNOSES.onlyFirst]: 'only the first statement of a batch is executed',
  [DIAGNOSES.onlyLast]: 'only the last statement of a batch is executed',
  [DIAGNOSES.keyword]: 'a keyword inside a statement is mistaken for its command',
  [DIAGNOSES.searchPath]: 'the search path leaks between sessions',
  [DIAGNOSES.olderTransaction]: "the server behaves as if another client's transaction were open",
  [DIAGNOSES.earlySnapshot]: 'the snapshot is taken at BEGIN instead of at the first read',
  [DIAGNOSES.nullParameter]: 'a NULL parameter is treated as an empty string',
  [DIAGNOSES.parameterText]: 'the text of a parameter is altered',
  [DIAGNOSES.binaryParameter]: 'a binary parameter is decoded incorrectly',
}

export function formatDiagnosis(diagnosis: string): string {
  return IN_HEADLINE[diagnosis] ?? diagnosis
}

/** The diagnosis that the subject ignores a kind of statement, or only its repetition. */
export function printNoEffect(kind: string, isRepeated = false): string {
  return `${isRepeated ? 'a second' : 'an earlier'} ${kind} has no effect`
}

export function parseNoEffect(
  diagnosis = '',
): { readonly kind: string; readonly isRepeated: boolean } | undefined {
  const [, repeated, kind] = /^(?:an earlier|(a second)) (.*) has no effect$/.exec(diagnosis) ?? []
  return kind === undefined ? undefined : { kind, isRepeated: repeated !== undefined }
}

const NO_EFFECT = /^(?:an earlier|a second) [A-Z ]+ has no effect$/

/**
 * Normalizes a diagnosis to its root cause, so that variants compare equal. Returns undefined if it
 * only describes a symptom.
 */
export function normalizeToRootCause(diagnosis = ''): string | undefined {
  const text = diagnosis
    .replace('START TRANSACTION', 'BEGIN')
    .replace(/RESET|SET search_path/, 'SET')
  return NO_EFFECT.test(text) ? text : Object.values(DIAGNOSES).find((one) => one === text)
}

/** Returns the kind of statement that the subject ignores, if that is the root cause of the diagnosis. */
export function findIgnoredKind(diagnosis: string | undefined): string | undefined {
  return parseNoEffect(normalizeToRootCause(diagnosis))?.kind
}

/**
 * Returns the diagnosis if it is in STALE. Many other bugs fail the same smoke check, so only the
 * diagnosis identifies such a finding.
 */
export function matchStaleDiagnosis(diagnosis: string | undefined): string | undefined {
  return Object.values(STALE).find((one) => one === diagnosis)
}
