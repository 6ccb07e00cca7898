import { anyOf, listKeywordTranslations, type Meaning } from './log-words.js'

export interface LoggedText {
  readonly durationMs: number | undefined
  /** `fetch` reads more rows from an already executed portal. Undefined for a duration without SQL. */
  readonly what: 'statement' | 'execute' | 'fetch' | 'fastpath' | undefined
  readonly sql: string
}

/**
 * Builds a pattern for the start of a message. It allows leading spaces, and the no-break spaces of
 * a log copied from a web page.
 */
function startPattern(source: string): RegExp {
  return new RegExp(`^ *${source}`.replaceAll(' ', '[ \\u00a0]'), 'iu')
}

/** `duration: 1.5 ms  `; the unit is translated, too. */
const DURATION = startPattern(
  `(?:${anyOf('duration')}) ?:? ?(\\d{1,12}(?:\\.\\d+)?) ?[^\\s\\d]{1,12}\\s*`,
)

/** Languages without spaces put the statement name directly after the keyword. */
const GAP = '(?: |(?<=[^\\x00-\\x7f]))'

const TEXTS = (
  [
    ['fetch', `(?:${anyOf('fetch')})${GAP}[^\\n]*? ?: `],
    ['execute', `(?:${anyOf('execute')})${GAP}[^\\n]*? ?: `],
    ['fastpath', `(?:${anyOf('fastpath')}) ?: `],
    ['statement', `(?:${anyOf('statement')}) ?: `],
  ] as const
).map(([what, pattern]) => ({ what, pattern: startPattern(pattern) }))

/**
 * Parses `duration: 1.5 ms execute S_1: SELECT ...`. Either half may be missing. Ignores `parse`
 * and `bind` entries.
 */
export function readMessage(message: string): LoggedText | undefined {
  const duration = DURATION.exec(message)
  const durationMs = duration ? Number(duration[1]) : undefined
  const text = duration ? message.slice(duration[0].length) : message
  for (const { what, pattern } of TEXTS) {
    const found = pattern.exec(text)
    if (found) return { durationMs, what, sql: text.slice(found[0].length) }
  }
  return duration && text === '' ? { durationMs, what: undefined, sql: '' } : undefined
}

export type Severity = 'log' | 'notice' | 'error'

/** Classifies a severity label in any language. For an unknown label, the SQLSTATE decides. */
export function classifySeverity(word: string, sqlstate: string): Severity {
  const known = lookUpLogLabel(word.trim())
  if (known === 'log' || known === 'notice' || known === 'error') return known
  if (sqlstate === '00000') return 'log'
  return sqlstate === '' || /^0[012]/.test(sqlstate) ? 'notice' : 'error'
}

export type Label = Severity | 'detail' | 'context' | 'query' | 'remark'

const LABELS: readonly Meaning[] = [
  'log',
  'notice',
  'error',
  'detail',
  'context',
  'query',
  'remark',
]

export const ANY_LABEL = anyOf(...LABELS)

const LABEL_OF = new Map(
  LABELS.flatMap((meaning) =>
    listKeywordTranslations(meaning).map((word) => [word, meaning as Label] as const),
  ),
)

export function lookUpLogLabel(word: string): Label | undefined {
  return LABEL_OF.get(word)
}

/** PostgreSQL's most frequent English error messages, with their SQLSTATE or its class. */
const SQLSTATES: readonly (readonly [RegExp, string])[] = [
  [/^syntax error /, '42601'],
  [/^(?:unterminated|trailing junk after) /, '42601'],
  [/ violates (?:unique|foreign key|check|not-null|exclusion) constraint/, '23000'],
  [/^null value in column /, '23502'],
  [/^current transaction is aborted/, '25P02'],
  [/^(?:could not serialize access|deadlock detected)/, '40001'],
  [/^(?:division by zero|invalid input (?:syntax|value) |value too long )/, '22000'],
  [/(?:out of range|field overflow)$/, '22003'],
  [/ (?:does not exist|already exists|is ambiguous)(?: at character \d+)?$/, '42000'],
  [/^permission denied /, '42501'],
]

/** Guesses the SQLSTATE from an English message. Returns an empty string if no pattern matches. */
export function guessSqlstate(message: string): string {
  const text = message.replace(/ at character \d+$/, '')
  return SQLSTATES.find(([pattern]) => pattern.test(text))?.[1] ?? ''
}
