import { identifierName } from './identifiers.js'
import type { Token } from './lexer.js'
import { splitStatements } from './split.js'
import { parseStringLiteral } from './string-value.js'
import { type TokenWithDepth, tokenizeWithDepth } from './token-depth.js'

/** A path that a SQL text reads, and the position of its literal in the text. */
export interface ReadPath {
  readonly path: string
  readonly start: number
  readonly end: number
  readonly kind: ReadKind
}

/** A glob of data files, a database file with its WAL, or a folder whose files are all read. */
type ReadKind = 'data' | 'database' | 'folder'

/** A cheap prefilter that avoids tokenizing most texts. */
const MAY_HAVE_PATH = /['"][^'"./]*[./][^'"]*['"]|\b(?:copy|import|read_|parquet_)/i
const READS_FILES = /^(?:READ_\w+|PARQUET_\w+|SNIFF_CSV|GLOB|ST_READ\w*)$/
/** DuckDB treats a table name as a file only if it has one of these extensions. */
const DATA_FILE = /\.(?:csv|tsv|parquet|json|ndjson|jsonl|txt|xlsx|arrow|db|duckdb)(?:\.\w+)?$/i
const BEFORE_TABLE = new Set(['FROM', 'JOIN', 'TABLE', 'SUMMARIZE', 'DESCRIBE', 'PIVOT', 'UNPIVOT'])
const CALLS_WITH_FROM = new Set(['TRIM', 'EXTRACT', 'SUBSTRING', 'OVERLAY'])
const ENDS_TABLES = new Set([
  ...['SELECT', 'WHERE', 'BY', 'HAVING', 'SET', 'VALUES', 'LIMIT', 'QUALIFY'],
  ...['WINDOW', 'RETURNING'],
])

export function readPaths(sql: string): readonly ReadPath[] {
  if (!MAY_HAVE_PATH.test(sql)) return []
  return splitStatements(sql).flatMap(({ text, start }) => {
    const tokens = tokenizeWithDepth(text)
    const hasReader = tokens.some(({ word }) => READS_FILES.test(word))
    return tokens.flatMap(({ token }, at) => {
      const isName = token.kind === 'quoted-identifier'
      if (!isName && token.kind !== 'string') return []
      const path = isName ? identifierName(token.text) : parseStringLiteral(token.text)
      if (path.includes('${')) return []
      const isArgument = hasReader && isReaderArgument(tokens, at)
      const kind = classifyRead(tokens, at, path, isArgument)
      const from = start + token.start
      return kind ? [{ path, start: from, end: from + token.text.length, kind }] : []
    })
  })
}

function classifyRead(
  tokens: readonly TokenWithDepth[],
  at: number,
  path: string,
  isArgument: boolean,
) {
  const verb = tokens[0]?.word
  const before = tokens[at - 1]?.word ?? ''
  if (verb === 'IMPORT' || (verb === 'PRAGMA' && tokens[1]?.word === 'IMPORT_DATABASE'))
    return 'folder'
  if (verb === 'ATTACH')
    return at === findAttachPathIndex(tokens) && isReadOnly(tokens.map(({ token }) => token))
      ? 'database'
      : undefined
  if (verb === 'COPY' && before === 'FROM' && tokens[at]?.depth === 0) return 'data'
  if (isArgument) return 'data'
  if (!DATA_FILE.test(path)) return undefined
  if (before === 'FROM' && isInExpression(tokens, at)) return undefined
  const isTable = BEFORE_TABLE.has(before) || (before === ',' && isAmongTables(tokens, at))
  return isTable ? 'data' : undefined
}

/** Whether a statement reads a file or another system, even if the path is computed or has no extension. */
export function readsExternalData(sql: string): boolean {
  if (!/read|_scan|\b(?:from|join)\s*['"]/i.test(sql)) return false
  const tokens = tokenizeWithDepth(sql)
  return tokens.some(({ token, word }, at) => {
    const before = tokens[at - 1]?.word
    if (before === 'INTO' || before === 'TABLE') return false
    if (/^(?:READ_\w+|\w+_SCAN|ST_READ)$/.test(word)) return tokens[at + 1]?.word === '('
    const isPath =
      token.kind === 'string' || (token.kind === 'quoted-identifier' && /\.\w+"$/.test(token.text))
    return isPath && (before === 'JOIN' || (before === 'FROM' && !isInExpression(tokens, at)))
  })
}

/** `a IS DISTINCT FROM 'a.csv'`, `trim('a' FROM 'a.csv')` */
function isInExpression(tokens: readonly TokenWithDepth[], at: number): boolean {
  const isDistinctFrom = tokens[at - 2]?.word === 'DISTINCT'
  return isDistinctFrom || CALLS_WITH_FROM.has(findEnclosingCall(tokens, at))
}

/** Only the first argument names files, alone or in a list. */
function isReaderArgument(tokens: readonly TokenWithDepth[], at: number): boolean {
  const open = findIndexBefore(tokens, at, ({ word }) => !/^(?:,|['"].*)$/s.test(word))
  const isListed = tokens[open]?.word === '['
  const call = !isListed ? at - 2 : open - (tokens[open - 1]?.word === 'ARRAY' ? 3 : 2)
  return tokens[call + 1]?.word === '(' && READS_FILES.test(tokens[call]?.word ?? '')
}

function findAttachPathIndex(tokens: readonly TokenWithDepth[]): number {
  return tokens.findIndex(({ token }) => token.kind === 'string')
}

export function isReadOnly(tokens: readonly Pick<Token, 'text'>[]): boolean {
  const at = tokens.findIndex(({ text }) => /^read_only$/i.test(text))
  return at > 0 && /^(?:[,)]|'?(?:true|1|on|yes)'?)$/i.test(tokens[at + 1]?.text ?? '')
}

/** Whether a comma separates tables, and not columns. */
function isAmongTables(tokens: readonly TokenWithDepth[], at: number): boolean {
  const depth = tokens[at]?.depth ?? 0
  const clause = findIndexBefore(tokens, at, (one) => {
    const isClause = one.depth === depth && (one.word === 'FROM' || ENDS_TABLES.has(one.word))
    return isClause || one.depth < depth
  })
  const inside = tokens[clause]
  return inside?.word === 'FROM' && inside.depth === depth
}

/**
 * Returns the uppercase name of the function call that encloses a token, or an empty string outside
 * a call.
 */
export function findEnclosingCall(tokens: readonly TokenWithDepth[], at: number): string {
  const depth = (tokens[at]?.depth ?? 0) - 1
  const open = findIndexBefore(tokens, at, (one) => one.word === '(' && one.depth === depth)
  return tokens[open - 1]?.word ?? ''
}

/** Searches backward from a token, so that the time depends on the distance and not on the statement's length. */
function findIndexBefore(
  tokens: readonly TokenWithDepth[],
  at: number,
  isMatch: (token: TokenWithDepth) => boolean,
): number {
  let index = Math.min(at, tokens.length) - 1
  while (index >= 0 && !isMatch(tokens[index] as TokenWithDepth)) index -= 1
  return index
}

/** Whether a path names a remote location: `s3://bucket/x`, `postgres:dbname=x`. */
export function isRemotePath(path: string): boolean {
  return /^[a-z][a-z0-9+]+:/i.test(path)
}

/** Whether a file name matches one segment of a DuckDB glob pattern. */
export function matchesGlob(name: string, pattern: string): boolean {
  const source = pattern.replaceAll(/\[!?[\w-]+\]|\*+|\W/g, (part) => {
    if (part.startsWith('*')) return '.*'
    if (part.length > 1) return part.replace('!', '^')
    return part === '?' ? '.' : `\\${part}`
  })
  try {
    return new RegExp(`^${source}$`, 's').test(name)
  } catch {
    // A reversed range, such as [9-0], matches nothing.
    return false
  }
}
