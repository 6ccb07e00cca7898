/**
 * Writes and reads the `shows`, `fault` and `change` strings of known differences and event logs. Finding ids are computed from
 * them, so they are a stored format and must never change.
 */

/** The stored `fault` strings: what several symptoms have in common. */
/** Precedes the error that a server sent before it closed the connection. */
export const LAST_WORDS = 'closes after: '

export const FAULTS = {
  rawBytes: 'raw bytes as text',
  unquotedElements: 'elements without quotes',
  finiteInfinity: 'infinity became a moment',
  /** A nested value is sent as JSON, or as DuckDB prints it. */
  nestedText: 'JSON',
  reorderedFields: 'fields in another order',
  lostPrecision: 'no precision',
  missingResultSet: 'no result set',
  continuesAfterError: 'answers after an error',
  missingReadyForQuery: 'no ReadyForQuery',
} as const

/** The stored `shows` strings that triage treats specially. */
export const SYMPTOMS = {
  exitsAfterResponse: 'the connection is lost after the answer',
  unexpectedResultSet: 'rows where done was right',
  /** The value is right, but in a text format that clients misread. */
  misread: 'misread by clients',
  truncated: 'end lost',
  lostNullElements: 'NULL elements lost',
  emptyAsNull: 'empty became NULL',
  idleInTransaction: 'T (open) became I (idle)',
} as const

export interface ExpectedAndActual {
  readonly expected: string
  readonly actual: string
}

/** The symptom of a wrong kind of outcome, such as `rows` for `error catalog`. */
export function printWrongOutcome({ expected, actual }: ExpectedAndActual): string {
  return `${actual} where ${expected} was right`
}

export function parseWrongOutcome(shows: string): ExpectedAndActual | undefined {
  const [, actual, expected] = /^(.*?) where (.*) was right$/.exec(shows) ?? []
  return actual === undefined || expected === undefined ? undefined : { expected, actual }
}

/** The symptom of a wrong type, command tag, status or class of value. */
export function printReplacement({ expected, actual }: ExpectedAndActual): string {
  return `${expected} became ${actual}`
}

export function parseReplacement(shows: string): ExpectedAndActual | undefined {
  const [expected = '', actual] = shows.split(' became ')
  return actual === undefined ? undefined : { expected, actual }
}

/** The symptom of a lost, duplicated or stale write, with the faults that were injected: `lost-commit after kill`. */
export function printInjectedFaults(kind: string, faults: string | undefined): string {
  return faults === undefined ? kind : `${kind} after ${faults}`
}

export function parseInjectedFaults(shows = ''): string | undefined {
  return /^\S+ after (.+)$/.exec(shows)?.[1]
}

/** The two halves of `DATE in LIST: rounded`. */
export interface ValueSymptom {
  readonly type: string
  readonly how: string
}

export function parseValueSymptom(shows: string): ValueSymptom | undefined {
  const [type = '', how] = shows.split(': ')
  return how === undefined ? undefined : { type, how }
}

/** Whether a symptom says that clients cannot read the text as the value. */
export function isUnreadable(shows: string): boolean {
  return /became (?:no value|an empty text)$/.test(shows) || shows.endsWith(SYMPTOMS.misread)
}

interface StoredKey {
  readonly kind: string
  readonly shows: string
  readonly fault?: string
  readonly change?: string
}

/**
 * The symptom with `*` for the expected result. It matches a server that tags every statement as UPDATE, describes every column as
 * text, or closes the connection instead of sending any error. Undefined if the expected result matters.
 */
export function generalizeSymptom({
  kind,
  shows,
  fault,
  change = '',
}: StoredKey): string | undefined {
  const always = (actual: string) => printReplacement({ expected: '*', actual })
  if (kind === 'value' || kind === 'protocol' || kind === 'affected-rows')
    return fault && always(fault)
  const outcome = parseWrongOutcome(shows)
  // Only some statements of a batch got a result.
  if (kind === 'outcome' && outcome?.actual === 'nothing')
    return printWrongOutcome({ ...outcome, expected: '*' })
  // An error message without a name in it is the same for every statement.
  if (kind === 'outcome' && change.startsWith('an error: ') && !change.includes('...'))
    return always(change)
  if (kind === 'crash' || kind === 'hang')
    return outcome?.expected.startsWith('error ')
      ? printWrongOutcome({ ...outcome, expected: 'error *' })
      : undefined
  const replaced = kind === 'tag' || kind === 'type' ? parseReplacement(shows) : undefined
  if (!replaced || replaced.expected.split(' ', 1)[0] === replaced.actual.split(' ', 1)[0])
    return undefined
  return always(replaced.actual)
}
