import { memoizeByText } from './cached-by-text.js'
import { scanSignificantTokens } from './lexer.js'

/** One statement of a text: from its first to its last token, without the semicolon. */
export interface StatementSlice {
  readonly text: string
  readonly start: number
  readonly end: number
}

/**
 * Splits a text into statements as DuckDB's extractStatements does. Drops empty statements and the
 * comments around each statement.
 */
export const splitStatements = memoizeByText((text): readonly StatementSlice[] => {
  const slices: StatementSlice[] = []
  let start: number | undefined
  let end = 0
  const finish = () => {
    if (start !== undefined) slices.push({ text: text.slice(start, end), start, end })
    start = undefined
  }
  for (const token of scanSignificantTokens(text)) {
    if (token.kind === 'operator' && token.text === ';') finish()
    else {
      start ??= token.start
      end = token.start + token.text.length
    }
  }
  finish()
  return slices
})

/** The text of each statement. */
export function splitTexts(sql: string): readonly string[] {
  return splitStatements(sql).map(({ text }) => text)
}
