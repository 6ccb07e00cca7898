import type { Token } from './lexer.js'
import { SqlText } from './sql-text.js'
import { statementKind } from './statement-kind.js'
import { parseStringLiteral } from './string-value.js'

export interface Attach {
  /** The literal that holds the path. */
  readonly token: Token
  readonly path: string
  /** In lower case and without quotes. */
  readonly alias: string | undefined
}

/** Reads `ATTACH 'path' AS alias`. */
export function readAttach(sql: string): Attach | undefined {
  if (statementKind(sql) !== 'ATTACH') return undefined
  const text = new SqlText(sql)
  const token = text.tokens.find(({ kind }) => kind === 'string')
  const alias = text.has('AS') ? text.name(text.find('AS') + 1) : undefined
  return token && { token, path: parseStringLiteral(token.text), alias }
}
