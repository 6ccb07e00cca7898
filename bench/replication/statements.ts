import { statementKind } from '../../src/sql/statement-kind.js'
import { tokenizeWithDepth } from '../../src/sql/token-depth.js'

const BEFORE_NAME = new Set(['TABLE', 'IF', 'NOT', 'EXISTS'])
const KEYWORD_BEFORE_TARGET: Readonly<Record<string, string>> = {
  INSERT: 'INTO',
  MERGE: 'INTO',
  UPDATE: 'UPDATE',
  DELETE: 'FROM',
}

/** Returns the offset of a keyword outside all parentheses. */
export function findKeyword(sql: string, keyword: string): number | undefined {
  return tokenizeWithDepth(sql).find(({ word, depth }) => word === keyword && depth === 0)?.token
    .start
}

/** Returns the table that is named after a keyword and, for an UPDATE, the name that it has there. */
export function findTable(
  sql: string,
  keyword: string,
): { name: string; alias: string | undefined } {
  const tokens = tokenizeWithDepth(sql.slice(findKeyword(sql, keyword))).slice(1)
  const first = tokens.findIndex(({ word }) => !BEFORE_NAME.has(word))
  let end = first + 1
  while (tokens[end]?.word === '.') end += 2
  const texts = tokens.map(({ token }) => token.text)
  const set = tokens.findIndex(({ word }) => word === 'SET')
  return { name: texts.slice(first, end).join(''), alias: texts[set - 1] }
}

/** Returns the offsets of the possibly qualified name that follows a keyword. */
export function locateTable(sql: string, keyword: string): { start: number; end: number } {
  const offset = findKeyword(sql, keyword) ?? 0
  const tokens = tokenizeWithDepth(sql.slice(offset)).slice(1)
  const first = tokens.findIndex(({ word }) => !BEFORE_NAME.has(word))
  let last = first
  while (tokens[last + 1]?.word === '.') last += 2
  const { start = 0, text = '' } = tokens[last]?.token ?? {}
  return { start: offset + (tokens[first]?.token.start ?? 0), end: offset + start + text.length }
}

/** Returns the table whose rows a statement changes. */
export function findWrittenTable(sql: string): string | undefined {
  const keyword = KEYWORD_BEFORE_TARGET[statementKind(sql)]
  return keyword && findTable(sql, keyword).name
}
