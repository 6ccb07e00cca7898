import { resolve } from 'node:path'
import { readAttach } from '../../sql/attach.js'
import { quoteString } from '../../sql/identifiers.js'
import { statementKind } from '../../sql/statement-kind.js'
import { parseStringLiteral } from '../../sql/string-value.js'
import { tokenizeWithDepth } from '../../sql/token-depth.js'

/** For an ATTACH of a file, returns its absolute path and the token that names it. */
function findAttachedFile(sql: string) {
  const { token, path } = readAttach(sql) ?? {}
  return !token || !path || /^\w*:/.test(path) ? undefined : { token, path: resolve(path) }
}

/**
 * Makes the path in an ATTACH absolute. DuckDB before 1.5 does not recognize that a relative path
 * is in an allowed folder.
 */
export function makeAttachPathAbsolute(sql: string): string {
  const file = findAttachedFile(sql)
  if (!file) return sql
  const { start, text } = file.token
  return `${sql.slice(0, start)}${quoteString(file.path)}${sql.slice(start + text.length)}`
}

/** The absolute path of the file that an ATTACH or a COPY ... TO may create. */
export function findWrittenFile(sql: string): string | undefined {
  if (statementKind(sql) !== 'COPY') return findAttachedFile(sql)?.path
  const tokens = tokenizeWithDepth(sql)
  const path = tokens.find(({ depth }, at) => depth === 0 && tokens[at - 1]?.word === 'TO')?.token
  return path?.kind === 'string' ? resolve(parseStringLiteral(path.text)) : undefined
}
