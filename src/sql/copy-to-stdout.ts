import { type CopyLayout, readCopyLayout } from './copy-from-stdin.js'
import { getTokenEnd, significantTokens } from './lexer.js'
import { statementKind } from './statement-kind.js'

export interface CopyToStdout {
  /** The query that returns the same rows. */
  readonly query: string
  /** Undefined if goldeneye cannot read the data. */
  readonly layout: CopyLayout | undefined
}

/** Returns undefined for any other statement. */
export function parseCopyToStdout(sql: string): CopyToStdout | undefined {
  if (statementKind(sql) !== 'COPY') return undefined
  const tokens = significantTokens(sql)
  const to = tokens.findLastIndex((token) => /^STDOUT$/i.test(token.text)) - 1
  const [first, last] = [tokens[1], tokens[to - 1]]
  if (!/^TO$/i.test(tokens[to]?.text ?? '') || !first || !last) return undefined
  const layout = readCopyLayout(tokens.slice(to + 2))
  if (first.text === '(') return { query: sql.slice(first.start + 1, last.start).trim(), layout }
  const open = tokens.slice(0, to).find(({ text }) => text === '(')
  const table = sql.slice(first.start, open?.start ?? getTokenEnd(last)).trim()
  const columns = open ? sql.slice(open.start + 1, last.start).trim() : '*'
  return { query: `SELECT ${columns} FROM ${table}`, layout }
}
