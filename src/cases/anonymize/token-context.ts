import { isSignificant, significantTokens, type Token, tokenize } from '../../sql/lexer.js'
import { findPlaceholders } from '../../sql/placeholders.js'
import { statementKind } from '../../sql/statement-kind.js'

export interface TokenContext {
  readonly token: Token
  /** The previous token in upper case; empty at the start. `after` and `afterNext` are the next two. */
  readonly before: string
  readonly after: string
  readonly afterNext: string
  readonly inside: Bracket
  /** Whether the token is a whole ORDER BY or GROUP BY term, such as the position in `ORDER BY 1`. */
  readonly isTerm: boolean
  readonly statement: string
}

interface Bracket {
  /** The opening bracket. Empty at the top level. */
  readonly text: string
  /**
   * The upper-case word before the bracket. Empty if there is none, or if the bracket starts a list
   * literal.
   */
  readonly word: string
  readonly outer: Bracket | undefined
  /** The zero-based index of the current argument. */
  argument: number
  /** Whether the current position is within the terms of GROUP BY or ORDER BY. */
  hasTerms: boolean
}

/** Explains why a number or string is not data and must be kept. Returns undefined for data. */
export function explainKeptLiteral(around: TokenContext): string | undefined {
  if (SETTINGS.has(around.statement)) return 'settings'
  return around.token.kind === 'number' ? explainKeptNumber(around) : explainKeptString(around)
}

const SETTINGS = new Set('SET RESET PRAGMA USE LOAD INSTALL CHECKPOINT VACUUM'.split(' '))

const COUNTS_BEFORE = new Set(['LIMIT', 'OFFSET', 'FIRST', 'NEXT', 'FETCH', 'SAMPLE', 'TOP'])
const COUNTS_AFTER = new Set(['PRECEDING', 'FOLLOWING', 'ROWS', 'ROW', 'PERCENT'])
const TYPES = new Set(
  `DECIMAL NUMERIC DEC VARCHAR CHAR BPCHAR CHARACTER TEXT STRING BIT VARBIT VARYING TIMESTAMP TIME
  TIMESTAMPTZ FLOAT BLOB BINARY VARBINARY`.split(/\s+/),
)
/** Functions whose numeric arguments are lengths, positions or digit counts. */
const MEASURES = new Set(
  `RANGE GENERATE_SERIES REPEAT ROUND TRUNC SUBSTRING SUBSTR LEFT RIGHT LPAD RPAD NTILE LAG LEAD
  NTH_VALUE LIST_SLICE ARRAY_SLICE LIST_EXTRACT ELEMENT_AT ARRAY_EXTRACT SPLIT_PART SETSEED QUANTILE
  QUANTILE_CONT QUANTILE_DISC APPROX_QUANTILE PERCENTILE_CONT PERCENTILE_DISC RESERVOIR BERNOULLI
  SYSTEM LIST_RESIZE TIME_BUCKET RESERVOIR_QUANTILE PG_SLEEP`.split(/\s+/),
)

function explainKeptNumber({ before, after, inside, isTerm, statement }: TokenContext) {
  if (COUNTS_BEFORE.has(before) || COUNTS_AFTER.has(after)) return 'row counts'
  if (isTerm) return 'column positions'
  if (statement === 'CREATE SEQUENCE') return 'settings'
  if (inside.text === '[' && inside.word !== '') return 'list indexes'
  if (TYPES.has(inside.word)) return 'type widths'
  if (MEASURES.has(inside.word)) return 'lengths, positions and digits'
  return undefined
}

const FORMATS = new Set(['STRFTIME', 'STRPTIME', 'TRY_STRPTIME', 'PRINTF', 'FORMAT', 'TO_CHAR'])
const NAMES = new Set(['NEXTVAL', 'CURRVAL', 'CURRENT_SETTING', 'GETVARIABLE', 'GETENV', 'SETVAL'])

/** COPY options whose string values describe the data format. */
const COPY_OPTIONS = /^(?:FORMAT|DELIMITER|NULL|QUOTE|ESCAPE|ENCODING|HEADER)$/

function explainKeptString(around: TokenContext) {
  const { token, before, inside } = around
  if (around.statement === 'COPY' && COPY_OPTIONS.test(before)) return 'formats'
  if (findPlaceholders(token.text).length > 0) return 'placeholders'
  if (FORMATS.has(inside.word) && token.text.includes('%')) return 'formats'
  if (NAMES.has(inside.word)) return 'names'
  if (before === '->' || before === '->>') return 'JSON paths'
  if (/^JSON_/.test(inside.word) && inside.argument > 0) return 'JSON paths'
  if (isStructKey(around)) return 'names'
  return undefined
}

/** The strings in `{'a': 1}` are field names, while those in `MAP {'a': 1}` are values. */
export function isStructKey({ after, inside }: TokenContext): boolean {
  return after === ':' && inside.text === '{' && inside.word !== 'MAP'
}

export function isBits({ before, after, afterNext }: TokenContext): boolean {
  const isCast = after === '::' || after === 'AS'
  return /^(?:VAR)?BIT$/.test(before) || (isCast && /^(?:VAR)?BIT$/.test(afterNext))
}

const ENDS_TERMS =
  /^(?:LIMIT|OFFSET|HAVING|WINDOW|QUALIFY|ROWS|RANGE|GROUPS|UNION|EXCEPT|INTERSECT|RETURNING|FETCH|SELECT)$/
const AFTER_TERM =
  /^(?:,|\)|ASC|DESC|NULLS|LIMIT|OFFSET|HAVING|FETCH|UNION|EXCEPT|INTERSECT|ROWS|RANGE|)$/

/** Tokenizes SQL, adding context to every token except whitespace and comments. */
export function tokenizeWithContext(sql: string): readonly (Token | TokenContext)[] {
  const significant = significantTokens(sql)
  const statement = statementKind(sql)
  let inside = openBracket(undefined, '')
  let at = -1
  return tokenize(sql).map((token) => {
    if (!isSignificant(token)) return token
    at += 1
    const [word, before] = [getUpperCaseText(token), getUpperCaseText(significant[at - 1])]
    const [after, afterNext] = [
      getUpperCaseText(significant[at + 1]),
      getUpperCaseText(significant[at + 2]),
    ]
    if (/^[)\]}]$/.test(word)) inside = inside.outer ?? inside
    const isTerm = inside.hasTerms && /^(?:BY|,)$/.test(before) && AFTER_TERM.test(after)
    const around = { token, before, after, afterNext, inside: { ...inside }, isTerm, statement }
    if (word === 'BY') inside.hasTerms = true
    if (ENDS_TERMS.test(word)) inside.hasTerms = false
    if (word === ',') inside.argument += 1
    if (/^[([{]$/.test(word)) inside = openBracket(significant[at - 1], word, inside)
    return around
  })
}

const BEFORE_LIST =
  /^(?:ARRAY|SELECT|VALUES|IN|THEN|ELSE|WHEN|AND|OR|DEFAULT|BETWEEN|RETURNING|FROM|ON|LIKE)$/

function openBracket(previous: Token | undefined, text: string, outer?: Bracket): Bracket {
  const before = getUpperCaseText(previous)
  const isWord = /^(?:word|quoted-identifier)$/.test(previous?.kind ?? '') || /^[)\]]$/.test(before)
  const isList = text === '[' && BEFORE_LIST.test(before)
  return { text, word: isWord && !isList ? before : '', outer, argument: 0, hasTerms: false }
}

function getUpperCaseText(token: Token | undefined): string {
  return token?.text.toUpperCase() ?? ''
}
