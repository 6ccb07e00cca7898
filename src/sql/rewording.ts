import { normalizeIdentifier } from './identifiers.js'
import { getTokenEnd } from './lexer.js'
import { type PlacedToken, placedTokens } from './query-tokens.js'
import { isSelectOrDml } from './statement-classes.js'
import { statementKind } from './statement-kind.js'

// Each function rewords one statement so that DuckDB and PostgreSQL give the same result as before.
// It returns a statement that it does not suit unchanged.

type Replacements = readonly (readonly [RegExp, string])[]

const HEAD_SYNONYMS: Replacements = [
  [/^BEGIN(?: TRANSACTION)?$/, 'START TRANSACTION'],
  [/^START TRANSACTION$/, 'BEGIN'],
  [/^COMMIT$/, 'END'],
  [/^END$/, 'COMMIT'],
  [/^ROLLBACK$/, 'ABORT'],
  [/^ABORT$/, 'ROLLBACK'],
  [/^(CREATE (?:OR REPLACE )?)TEMP /, '$1TEMPORARY '],
  [/^(CREATE (?:OR REPLACE )?)TEMPORARY /, '$1TEMP '],
  [/^(SET \w+) = /, '$1 TO '],
]

const TOKEN_SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['<>', '!='],
  ['!=', '<>'],
  ['INTEGER', 'INT4'],
  ['BIGINT', 'INT8'],
  ['BOOLEAN', 'BOOL'],
])

export function useSynonyms(sql: string): string {
  let [reworded, from, mayNameColumn] = ['', 0, false]
  for (const token of placedTokens(sql)) {
    // The text of an expression in a select list becomes the name of its column.
    if (token.depth === 0 && /^(?:SELECT|RETURNING|WHERE)$/.test(token.word))
      mayNameColumn = token.word !== 'WHERE'
    const synonym = TOKEN_SYNONYMS.get(token.text)
    if (synonym === undefined || mayNameColumn) continue
    reworded += sql.slice(from, token.start) + synonym
    from = getTokenEnd(token)
  }
  return replaceFirst(reworded + sql.slice(from), HEAD_SYNONYMS)
}

const OPTIONAL_KEYWORDS: Replacements = [
  [/^(BEGIN|COMMIT|ROLLBACK|END|ABORT)$/, '$1 TRANSACTION'],
  [/^(ATTACH) (?=')/, '$1 DATABASE '],
  [/^(DETACH) (?=\$)/, '$1 DATABASE '],
  [/^TRUNCATE TABLE /, 'TRUNCATE '],
  [/^TRUNCATE /, 'TRUNCATE TABLE '],
  [/^(ALTER TABLE [^\s']+ (?:ADD|DROP|ALTER|RENAME)) COLUMN /, '$1 '],
  [/^(DROP (?:TABLE|VIEW|INDEX|SEQUENCE) [^\s']+)$/, '$1 RESTRICT'],
  [/^((?:WITH [^']*?\) )?(?:INSERT INTO [^']*? )?SELECT) (?!DISTINCT|ALL|FROM)/, '$1 ALL '],
]

export function toggleOptionalKeywords(sql: string): string {
  return replaceFirst(sql, OPTIONAL_KEYWORDS)
}

function replaceFirst(sql: string, replacements: Replacements): string {
  const found = replacements.find(([pattern]) => pattern.test(sql))
  return found ? sql.replace(...found) : sql
}

/** Servers replace these calls to pass for PostgreSQL, and to do so, they print the whole statement anew. */
const FUNCTIONS = 'WITH beside AS (SELECT version() AS version, current_schema() AS home) '

export function addFunction(sql: string): string {
  const start = findQueryStart(sql)
  if (start === undefined || !/^(?:SELECT|INSERT|UPDATE|DELETE|MERGE) /.test(sql.slice(start)))
    return sql
  return sql.slice(0, start) + FUNCTIONS + sql.slice(start)
}

/** A view keeps the text of its query, so only a table's query can be reworded. */
function findQueryStart(sql: string): number | undefined {
  const kind = statementKind(sql)
  if (isSelectOrDml(kind)) return 0
  if (kind !== 'CREATE TABLE') return undefined
  const tokens = placedTokens(sql)
  return tokens.find(({ depth }, at) => depth === 0 && tokens[at - 1]?.word === 'AS')?.start
}

const NAME_PART = String.raw`(?:\$\{[\w:]+\}|\w+|"[^"]+")`
const TABLE_BEFORE_CLAUSE = new RegExp(
  String.raw`^(?:${NAME_PART}\.)*(${NAME_PART})(?= WHERE | ORDER BY | SET |$)`,
)

/** Gives the statement's table the name of a system table as an alias, if nothing else refers to it by name. */
export function addCatalogAlias(sql: string): string {
  if (findQueryStart(sql) === undefined || /^(?:MERGE|WITH)|pg_class/.test(sql)) return sql
  const tokens = placedTokens(sql)
  const at = tokens.findIndex(
    ({ word, depth }, index) =>
      depth === 0 &&
      (word === 'FROM' ? tokens[index - 1]?.word !== 'DISTINCT' : word === 'UPDATE' && index === 0),
  )
  const start = at < 0 ? sql.length : (tokens[at + 1]?.start ?? sql.length)
  const [table, last] = TABLE_BEFORE_CLAUSE.exec(sql.slice(start)) ?? []
  if (table === undefined) return sql
  const end = start + table.length
  const name = normalizeIdentifier(last)
  const isReferenced = tokens.some(
    (token) =>
      normalizeIdentifier(token.text) === name && isReference(tokens, token, { start, end }),
  )
  return isReferenced ? sql : `${sql.slice(0, end)} AS pg_class${sql.slice(end)}`
}

/** The target of an INSERT may be the same table as its source. */
function isReference(
  tokens: readonly PlacedToken[],
  token: PlacedToken,
  { start, end }: Readonly<Record<'start' | 'end', number>>,
): boolean {
  const isTarget = tokens[tokens.indexOf(token) - 1]?.word === 'INTO'
  return !isTarget && (token.start < start || token.start >= end)
}
