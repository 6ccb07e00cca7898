import { findClosingBracket, iterateTopLevelIndexes, splitAtCommas } from './brackets.js'
import { normalizeIdentifier } from './identifiers.js'
import { getTokenEnd, significantTokens, type Token, wordOf } from './lexer.js'
import { readTarget } from './statement-target.js'
import { parseStringLiteral } from './string-value.js'

/** The `USING method` and `WITH (options)` of a table, which decide where a server stores it. */
export interface StorageClause {
  readonly method: string | undefined
  readonly options: readonly (readonly Token[])[]
  /** The range of its tokens. */
  readonly start: number
  readonly end: number
}

/** PostgreSQL's own options, which only tune a table. */
const TUNING =
  /^(?:fillfactor|oids|parallel_workers|user_catalog_table|(?:log_)?(?:auto)?vacuum_\w+|toast(?:_\w+)?)$/

/** Reads the clause among the tokens of a CREATE TABLE. */
export function readStorageClause(tokens: readonly Token[]): StorageClause | undefined {
  const isOptionList = (at: number) => wordOf(tokens[at]) === 'WITH' && tokens[at + 1]?.text === '('
  const head = findQueryStart(tokens)
  const start = [...iterateTopLevelIndexes(tokens, 0, head)].find(
    (at) => wordOf(tokens[at]) === 'USING' || isOptionList(at),
  )
  if (start === undefined) return undefined
  const method = isOptionList(start) ? undefined : normalizeIdentifier(tokens[start + 1]?.text)
  const at = method === undefined ? start : start + 2
  if (!isOptionList(at)) return { method, options: [], start, end: at }
  return {
    method,
    options: readOptions(tokens, at + 1),
    start,
    end: findClosingBracket(tokens, at + 1) + 1,
  }
}

/** Reads the options in the brackets that open at this index. */
export function readOptions(tokens: readonly Token[], open: number): StorageClause['options'] {
  return splitAtCommas(tokens.slice(open + 1, findClosingBracket(tokens, open)))
}

/** Whether the table is stored like any other table of PostgreSQL. */
export function isOrdinaryStorage({
  method = 'heap',
  options,
}: Pick<Partial<StorageClause>, 'method'> & Pick<StorageClause, 'options'>): boolean {
  return (
    method === 'heap' && options.every(([name]) => TUNING.test(normalizeIdentifier(name?.text)))
  )
}

/** Whether an option names a path or URL. */
export function namesLocation({ options }: Pick<StorageClause, 'options'>): boolean {
  return options.some(
    ([name, ...value]) =>
      /location|path|url|uri|bucket|director/i.test(name?.text ?? '') ||
      value.some(({ kind, text }) =>
        /[/\\]/.test(kind === 'string' ? parseStringLiteral(text) : text),
      ),
  )
}

export interface WrittenStorage extends StorageClause {
  readonly text: string
  /** The statement without the clause. */
  readonly rest: string
}

/** Splits the clause off a CREATE TABLE. Undefined for any other statement. */
export function splitStorageClause(sql: string): WrittenStorage | undefined {
  if (!/\b(?:using|with)\b/i.test(sql) || !createsTable(sql)) return undefined
  const tokens = significantTokens(sql)
  const clause = readStorageClause(tokens)
  if (!clause || clause.end > tokens.length) return undefined
  const end = getTokenEnd(tokens[clause.end - 1])
  const rest = sql.slice(0, getTokenEnd(tokens[clause.start - 1])) + sql.slice(end)
  return { ...clause, text: sql.slice(tokens[clause.start]?.start, end), rest }
}

/** Adds a clause to a CREATE TABLE that has none. */
export function addStorageClause(sql: string, clause: string): string {
  const tokens = significantTokens(sql)
  const head = findQueryStart(tokens)
  const commit = [...iterateTopLevelIndexes(tokens, 0, head)].find(
    (at) => wordOf(tokens[at]) === 'ON',
  )
  const end = getTokenEnd(tokens[(commit ?? head) - 1])
  return `${sql.slice(0, end)} ${clause}${sql.slice(end)}`
}

export function createsTable(sql: string): boolean {
  return /^CREATE (?:\w+ )*TABLE\b/.test(readTarget(sql)?.head ?? '')
}

/** The index of the AS in CREATE TABLE AS, or else of the statement's end. */
function findQueryStart(tokens: readonly Token[]): number {
  for (const at of iterateTopLevelIndexes(tokens)) {
    const isName = tokens[at - 1]?.text === '.'
    if ((wordOf(tokens[at]) === 'AS' && !isName) || tokens[at]?.text === ';') return at
  }
  return tokens.length
}
