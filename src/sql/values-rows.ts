import { type TokenWithDepth, tokenizeWithDepth } from './token-depth.js'

export function findValuesRowRanges(
  tokens: readonly TokenWithDepth[],
  values: number,
): readonly { readonly start: number; readonly end: number }[] {
  const outside = tokens[values]?.depth ?? 0
  const rows: { start: number; end: number }[] = []
  let start: number | undefined
  for (const { word, depth, token } of tokens.slice(values + 1)) {
    if (depth > outside) continue
    if (depth < outside) break
    if (word === '(') start = token.start
    else if (word === ')' && start !== undefined) rows.push({ start, end: token.start + 1 })
    else if (word !== ',') break
  }
  return rows
}

/** Returns the text ranges of the rows in an INSERT ... VALUES. Empty for any other statement. */
export function findInsertRowRanges(sql: string): ReturnType<typeof findValuesRowRanges> {
  const tokens = /\binsert\b/i.test(sql) ? tokenizeWithDepth(sql) : []
  const values = tokens.findIndex(({ word, depth }) => word === 'VALUES' && depth === 0)
  return tokens[0]?.word === 'INSERT' && values > 0 ? findValuesRowRanges(tokens, values) : []
}
