import { resolve } from 'node:path'
import { quoteString } from '../../sql/identifiers.js'
import { significantTokens } from '../../sql/lexer.js'
import { stringValue } from '../../sql/string-value.js'

/** The full path of the file that a statement attaches, and where the statement names it; undefined for all others. */
export function attachedFile(sql: string) {
  if (!/^\s*attach\b/i.test(sql)) return undefined
  const token = significantTokens(sql).find(({ kind }) => kind === 'string')
  const name = token && stringValue(token.text)
  return !name || /^\w+:|^:/.test(name) ? undefined : { token, path: resolve(name) }
}

/** Gives the file of an ATTACH its full path. DuckDB before 1.5 does not see that a relative one is in an allowed folder. */
export function withFullPath(sql: string): string {
  const file = attachedFile(sql)
  if (!file) return sql
  const { start, text } = file.token
  return `${sql.slice(0, start)}${quoteString(file.path)}${sql.slice(start + text.length)}`
}
