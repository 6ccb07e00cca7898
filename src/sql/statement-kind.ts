import { getBracketDepthChange } from './brackets.js'
import { memoizeByText } from './cached-by-text.js'
import {
  readLeadingWords,
  scanSignificantTokens,
  significantTokens,
  type Token,
  wordOf,
} from './lexer.js'
import { splitStatements } from './split.js'
import { isDml, mayChangeRows } from './statement-classes.js'

const MODIFIERS = new Set([
  'OR',
  'REPLACE',
  'TEMP',
  'TEMPORARY',
  'PERSISTENT',
  'LOCAL',
  'UNIQUE',
  'SECURE',
])
const QUERY_WORDS = new Set(['SELECT', 'FROM', 'VALUES', 'TABLE', 'PIVOT', 'UNPIVOT', '('])
const WITH_BODIES = new Set([...QUERY_WORDS, 'INSERT', 'UPDATE', 'DELETE', 'MERGE'])
const RETURNING = new Set(['RETURNING'])
const SYNONYMS: Readonly<Record<string, string>> = {
  START: 'BEGIN',
  END: 'COMMIT',
  ABORT: 'ROLLBACK',
  DESC: 'DESCRIBE',
}
const READS = new Set(['SELECT', 'SHOW', 'DESCRIBE', 'SUMMARIZE'])
const RETURN_ROWS = new Set([...READS, 'EXPLAIN', 'CALL', 'PRAGMA'])

/**
 * Returns the statement's kind in uppercase, such as `CREATE TABLE` or `SELECT` (also for FROM,
 * VALUES and WITH ... SELECT). Empty for an empty text.
 */
export const statementKind = memoizeByText((sql) =>
  classifyStatementTokens(scanSignificantTokens(sql)),
)

export function isQuery(sql: string): boolean {
  const kind = statementKind(sql)
  if (RETURN_ROWS.has(kind)) return true
  // Searching the text first saves tokenizing a long INSERT.
  return (
    isDml(kind) &&
    /RETURNING/i.test(sql) &&
    findTopLevelWord(significantTokens(sql), RETURNING) !== undefined
  )
}

/** Reads only as many tokens as it needs, because the rest of a statement may be very long. */
function classifyStatementTokens(tokens: Generator<Token, undefined>): string {
  const first = uppercaseWordOrOperator(tokens.next().value)
  if (QUERY_WORDS.has(first)) return 'SELECT'
  if (first === 'WITH') return classifyWithStatement(tokens)
  if (!['CREATE', 'DROP', 'ALTER'].includes(first)) return SYNONYMS[first] ?? first
  for (const token of tokens) {
    const object = uppercaseWordOrOperator(token)
    if (!MODIFIERS.has(object)) return `${first} ${object}`
  }
  return first
}

/**
 * Finds the main verb of a WITH statement. CTE bodies are in parentheses, and no top-level FROM can
 * precede the verb.
 */
function classifyWithStatement(tokens: Iterable<Token>): string {
  const verb = findTopLevelWord(tokens, WITH_BODIES)
  return verb === undefined || QUERY_WORDS.has(verb) ? 'SELECT' : verb
}

/** Returns the first of `words` that appears outside all brackets. */
function findTopLevelWord(tokens: Iterable<Token>, words: ReadonlySet<string>): string | undefined {
  let depth = 0
  for (const token of tokens) {
    depth = Math.max(0, depth + getBracketDepthChange(token))
    const word = depth === 0 ? wordOf(token) : ''
    if (words.has(word)) return word
  }
  return undefined
}

function uppercaseWordOrOperator(token: Token | undefined): string {
  if (!token) return ''
  return token.kind === 'word' || token.kind === 'operator' ? token.text.toUpperCase() : ''
}

export function listStatementKinds(sql: string): readonly string[] {
  return splitStatements(sql).map(({ text }) => statementKind(text))
}

/** Excludes EXPLAIN, CALL and PRAGMA, which return rows but may also write. */
export function isReadKind(kind: string): boolean {
  return READS.has(kind)
}

export function isRead(sql: string): boolean {
  const kinds = listStatementKinds(sql)
  return kinds.length > 0 && kinds.every(isReadKind) && !writesInCte(sql)
}

const WRITING_VERB = /\b(?:insert|update|delete|merge|truncate|copy)\b/i

/** Whether a WITH clause has a write, as in `WITH d AS (DELETE FROM t RETURNING *) FROM d`, whose kind is SELECT. */
export function writesInCte(sql: string): boolean {
  if (!/\bwith\b/i.test(sql) || !WRITING_VERB.test(sql)) return false
  const tokens = significantTokens(sql)
  return tokens.some(
    ({ text, start }, at) =>
      text === '(' &&
      /^(?:AS|MATERIALIZED)$/.test(wordOf(tokens[at - 1])) &&
      mayChangeRows(classifyStatementTokens(scanSignificantTokens(sql.slice(start + 1)))),
  )
}

export function changesSetting(kind: string): boolean {
  return kind === 'SET' || kind === 'RESET' || kind === 'USE'
}

export function isCommitOrRollback(kind: string): boolean {
  return kind === 'COMMIT' || kind === 'ROLLBACK'
}

/** Excludes SAVEPOINT and RELEASE, which DuckDB lacks. */
export function controlsTransaction(kind: string): kind is 'BEGIN' | 'COMMIT' | 'ROLLBACK' {
  return kind === 'BEGIN' || isCommitOrRollback(kind)
}

/** A text search, which also matches in comments, literals and CASE ... END. */
export function hasTransactionKeyword(text: string): boolean {
  return /\b(?:begin|start|commit|end|rollback|abort)\b/i.test(text)
}

/** Whether a statement ends the transaction, which ROLLBACK TO a savepoint does not. */
export function endsTransaction(sql: string, kind = statementKind(sql)): boolean {
  return kind === 'COMMIT' || (kind === 'ROLLBACK' && !readLeadingWords(sql, 3).includes('TO'))
}
