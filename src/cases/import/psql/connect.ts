import type { Substitute } from './variables.js'

export interface ConnectedDatabase {
  readonly name: string
  /** The script goes on to use tables that it has created, so it was in this database before. */
  readonly hasEarlierTables: boolean
}

const CREATED =
  /\bCREATE\s+(?:\w+\s+){0,3}?TABLE\s+(?:IF\s+NOT\s+EXISTS\s+)?(?:"?\w+"?\.)?"?(\w+)/gi
const CONTEXT_LENGTH = 64 * 1024

/**
 * Reads the arguments of `\connect`: a database name, a connection string, or `-` for the current database.
 * Returns undefined if the database stays the same.
 */
export function readConnectedDatabase(
  words: readonly Substitute[],
  script: { readonly before: string; readonly after: string },
): ConnectedDatabase | undefined {
  const [first] = words.filter((word) => !('text' in word && word.text.startsWith('-reuse-')))
  const text = first && 'text' in first ? first.text.replace(/;$/, '') : '-'
  const given = /\bdbname='?([^\s'"]+)/.exec(text)?.[1] ?? /^\w+:\/\/[^/]*\/([^?]+)/.exec(text)?.[1]
  const name =
    given ?? (text === '-' || /=|:\/\//.test(text) ? undefined : text.replaceAll('"', ''))
  if (name === undefined) return undefined
  const before = script.before.slice(-CONTEXT_LENGTH)
  const [after = ''] = script.after.slice(0, CONTEXT_LENGTH).split(/\\c(?:onnect)?\s+(?!-\s)\S/, 1)
  const createdAgain = listCreatedTables(after)
  const used = new Set(after.toLowerCase().match(/\w+/g))
  const isNew = [...before.matchAll(/\bCREATE\s+DATABASE\s+"?(\w+)/gi)].some(
    (one) => one[1] === name,
  )
  const earlier = listCreatedTables(before)
  const isTemporary = /\bCREATE\s+TEMP/i.test(before) && earlier.length > 0
  const usesEarlier = earlier.some((table) => used.has(table) && !createdAgain.includes(table))
  return { name, hasEarlierTables: !isNew && (usesEarlier || isTemporary) }
}

function listCreatedTables(sql: string): readonly string[] {
  return [...sql.matchAll(CREATED)].map(([, name = '']) => name.toLowerCase())
}
