import { iterateTopLevelIndexes } from './brackets.js'
import { memoizeByText } from './cached-by-text.js'
import { significantTokens, type Token } from './lexer.js'
import { splitStatements } from './split.js'

const MODIFIERS = new Set(['OR', 'REPLACE', 'TEMP', 'TEMPORARY', 'PERSISTENT', 'LOCAL', 'UNIQUE'])
const QUERY_WORDS = new Set(['SELECT', 'FROM', 'VALUES', 'TABLE', 'PIVOT', 'UNPIVOT', '('])
const WITH_BODIES = new Set([...QUERY_WORDS, 'INSERT', 'UPDATE', 'DELETE', 'MERGE'])
const SYNONYMS: Readonly<Record<string, string>> = {
  START: 'BEGIN',
  END: 'COMMIT',
  ABORT: 'ROLLBACK',
  DESC: 'DESCRIBE',
}
const RETURN_ROWS = new Set([
  'SELECT',
  'SHOW',
  'DESCRIBE',
  'SUMMARIZE',
  'EXPLAIN',
  'CALL',
  'PRAGMA',
])

/**
 * Returns the statement's kind in uppercase, such as `CREATE TABLE` or `SELECT` (also for FROM,
 * VALUES and WITH ... SELECT). Empty for an empty text.
 */
export const statementKind = memoizeByText((sql) => classifyStatementTokens(significantTokens(sql)))

export function isQuery(sql: string): boolean {
  const tokens = significantTokens(sql)
  const kind = classifyStatementTokens(tokens)
  if (RETURN_ROWS.has(kind)) return true
  const isChange = ['INSERT', 'UPDATE', 'DELETE', 'MERGE'].includes(kind)
  return (
    isChange &&
    listTopLevelTokens(tokens).some((token) => uppercaseWordOrOperator(token) === 'RETURNING')
  )
}

function classifyStatementTokens(tokens: readonly Token[]): string {
  const first = uppercaseWordOrOperator(tokens[0])
  if (QUERY_WORDS.has(first)) return 'SELECT'
  if (first === 'WITH') return classifyWithStatement(tokens)
  if (['CREATE', 'DROP', 'ALTER'].includes(first)) {
    const object = tokens.slice(1).find((token) => !MODIFIERS.has(uppercaseWordOrOperator(token)))
    return object ? `${first} ${uppercaseWordOrOperator(object)}` : first
  }
  return SYNONYMS[first] ?? first
}

/**
 * Finds the main verb of a WITH statement. CTE bodies are in parentheses, and no top-level FROM can
 * precede the verb.
 */
function classifyWithStatement(tokens: readonly Token[]): string {
  const verb = listTopLevelTokens(tokens).find((token) =>
    WITH_BODIES.has(uppercaseWordOrOperator(token)),
  )
  return !verb || QUERY_WORDS.has(uppercaseWordOrOperator(verb))
    ? 'SELECT'
    : uppercaseWordOrOperator(verb)
}

function listTopLevelTokens(tokens: readonly Token[]): readonly Token[] {
  return [...iterateTopLevelIndexes(tokens)].map((at) => tokens[at] as Token)
}

function uppercaseWordOrOperator(token: Token | undefined): string {
  if (!token) return ''
  return token.kind === 'word' || token.kind === 'operator' ? token.text.toUpperCase() : ''
}

const READS = new Set(['SELECT', 'SHOW', 'DESCRIBE', 'SUMMARIZE'])

export function isRead(sql: string): boolean {
  const all = splitStatements(sql)
  return all.length > 0 && all.every(({ text }) => READS.has(statementKind(text)))
}
