import { findClosingBracket, iterateTopLevelIndexes } from '../../sql/brackets.js'
import { isKeyword } from '../../sql/keywords.js'
import { type Token, wordOf } from '../../sql/lexer.js'
import type { FunctionNames, ParsedPlanStatement } from './reading.js'
import { isTypeWord } from './type-names.js'

/** `statement:SELECT`, `clause:SELECT HAVING`, `function:sum`, `call:sum over`, `operator:||` */
export function* listSyntaxFeatures(
  { kind, tokens }: ParsedPlanStatement,
  known: FunctionNames,
): Generator<string> {
  yield `statement:${kind}`
  const kindWords = new Set(kind.split(' '))
  for (const [at, token] of tokens.entries()) {
    const word = wordOf(token)
    if (token.kind === 'operator' && isOperator(token.text)) yield `operator:${token.text}`
    if (word === '') continue
    if (tokens[at + 1]?.text === '(' && !isTableWithColumns(tokens, at, kind))
      yield* listCallFeatures(tokens, at, known)
    const isClause =
      kind !== 'other' && isKeyword(word) && !isTypeWord(word) && !kindWords.has(word)
    if (isClause) yield `clause:${kind} ${word}`
  }
}

const PUNCTUATION = /^[()[\]{},;.]$/

/** Longer operators only occur in malformed texts. */
const OPERATOR_LENGTH_MAX = 3

function isOperator(text: string): boolean {
  return !PUNCTUATION.test(text) && text.length <= OPERATOR_LENGTH_MAX
}

/** Keywords that precede a table or view name with a column list, as in `INSERT INTO t (a)`. */
const BEFORE_TABLE = new Set(['TABLE', 'VIEW', 'EXISTS', 'INTO', 'REFERENCES', 'COPY'])

/**
 * Whether the parentheses after a name hold a column list: `CREATE TABLE t (a INTEGER)`, `FROM
 * (...) AS t(a)`.
 */
function isTableWithColumns(tokens: readonly Token[], at: number, kind: string): boolean {
  let start = at
  while (tokens[start - 1]?.text === '.') start -= 2
  const before = wordOf(tokens[start - 1])
  if (BEFORE_TABLE.has(before)) return true
  if (before === 'ON') return kind === 'CREATE INDEX'
  // The body of a macro follows AS, too.
  return before === 'AS' && kind !== 'CREATE MACRO' && kind !== 'CREATE FUNCTION'
}

function* listCallFeatures(tokens: readonly Token[], at: number, known: FunctionNames) {
  const name = tokens[at]?.text.toLowerCase() ?? ''
  if (name === 'filter' && tokens[at - 1]?.text === ')') return // It belongs to the previous call.
  const end = findClosingBracket(tokens, at + 1)
  const follower = wordOf(tokens[end + 1])
  if (follower === 'AS' && tokens[end + 2]?.text === '(') return // `WITH t(a) AS (...)`
  const isOver = follower === 'OVER' || wordOf(findTokenAfterFilter(tokens, end)) === 'OVER'
  // `duckdb_functions()` does not list window functions, so any call with OVER counts.
  if (!known.has(name) && !isOver) return
  yield `function:${name}`
  if (isOver) yield `call:${name} over`
  if (follower === 'FILTER') yield `call:${name} filter`
  if (wordOf(tokens[at + 2]) === 'DISTINCT') yield `call:${name} distinct`
  for (const inside of iterateTopLevelIndexes(tokens, at + 2, end)) {
    if (wordOf(tokens[inside]) !== 'ORDER' || wordOf(tokens[inside + 1]) !== 'BY') continue
    yield `call:${name} ordered`
  }
}

function findTokenAfterFilter(tokens: readonly Token[], end: number): Token | undefined {
  if (wordOf(tokens[end + 1]) !== 'FILTER') return undefined
  return tokens[findClosingBracket(tokens, end + 2) + 1]
}
