import { significantTokens } from './lexer.js'

/** The words that end a SELECT list. */
const END_LIST = /^(?:from|where|group|having|order|limit|union|except|intersect|;)$/i

/**
 * Returns the length of the longest SELECT list, VALUES row or table definition in the text. A `*`
 * counts as one column.
 */
export function countWidestColumnList(sql: string): number {
  /**
   * The column counts of the enclosing bracket levels. Undefined for a level whose commas do not
   * separate columns.
   */
  const around: (number | undefined)[] = []
  let columns: number | undefined
  let most = 0
  let before = ''
  let isTable = false
  for (const { kind, text } of significantTokens(sql)) {
    const word = kind === 'word' ? text.toUpperCase() : text
    if (word === 'TABLE' && around.length === 0) isTable = true
    if (word === '(' || word === '[' || word === '{') {
      around.push(columns)
      columns = before === 'VALUES' || isTable ? 1 : undefined
      isTable = false
    } else if (word === ')' || word === ']' || word === '}') columns = around.pop()
    else if (word === 'SELECT') columns = 1
    else if (END_LIST.test(word)) columns = undefined
    else if (word === ',' && columns !== undefined) columns += 1
    most = Math.max(most, columns ?? 0)
    before = word
  }
  return most
}
