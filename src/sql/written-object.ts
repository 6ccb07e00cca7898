import { normalizeIdentifier } from './identifiers.js'
import { wordOf } from './lexer.js'
import { readHeadTokens, readTarget } from './statement-target.js'

/** The table, view or other object that a statement defines or fills. */
export interface WrittenObject {
  /** The name as written, with its qualifiers. */
  readonly text: string
  /** Its last part, in lower case and without quotes. */
  readonly name: string
  /** The name after `RENAME TO`, with the same qualifiers. */
  readonly renamed?: WrittenObject
}

const DEFINES_OR_FILLS =
  /^(?:(?:CREATE|ALTER|DROP) .*\b(?:TABLE|VIEW|MACRO|FUNCTION|TYPE|SEQUENCE)\b|INSERT|MERGE|COPY)/

export function findWrittenObject(sql: string): WrittenObject | undefined {
  const target = readTarget(sql)
  if (!target || !DEFINES_OR_FILLS.test(target.head) || target.last.startsWith("'"))
    return undefined
  const { head, text, last, name, end } = target
  const rest = readHeadTokens(sql).slice(end)
  const words = rest.map(wordOf)
  if (head === 'COPY' && words.includes('TO')) return undefined
  const next = words[0] === 'RENAME' && words[1] === 'TO' ? rest[2] : undefined
  const renamed = next && {
    text: text.slice(0, -last.length) + next.text,
    name: normalizeIdentifier(next.text),
  }
  return { text, name, renamed }
}
