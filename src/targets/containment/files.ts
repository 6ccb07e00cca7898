import { basename } from 'node:path'
import type { Token } from '../../sql/lexer.js'
import type { StatementNode } from '../../sql/names/statement-facts.js'
import { isReadOnly, isRemotePath } from '../../sql/read-paths.js'
import { parseStringLiteral } from '../../sql/string-value.js'
import { buildDatabasePlaceholder, type CaseNames, toNamePart } from './case-names.js'
import type { TokenEdits } from './default-schema.js'

/** Matches a file in one of the case's folders, or one of the case's lakes. */
const OWN_PATH = /^(?:ducklake:)?\$\{(?:dir|db):[^}]*\}(?!.*\.\.)/
const IN_MEMORY = /^(?:$|:memory:)/

/** The edits that redirect a statement to the case's files, or the reason why it is not sent. */
export type FileEdits = { readonly edits: TokenEdits } | { readonly refused: string }

interface CaseFiles {
  readonly names: CaseNames
  readonly hasFiles: boolean
  readonly isOwnServer: boolean
}

/** If a statement writes or attaches a file, replaces the path with one in the case's folder. */
export function redirectFiles(
  statement: StatementNode,
  tokens: readonly Token[],
  { names, hasFiles, isOwnServer }: CaseFiles,
): FileEdits {
  const edits: TokenEdits = new Map()
  const at = findWrittenPath(statement, tokens)
  if (at === undefined) return { edits }
  const token = tokens[at]
  if (token?.kind !== 'string')
    return { refused: 'it writes to a path that is only known at run time' }
  const path = parseStringLiteral(token.text)
  const isAttached = statement.rule === 'AttachStatement'
  const isInMemory = isAttached && IN_MEMORY.test(path)
  // A DuckDB that goldeneye started gets a copy of a read-only database (see user-files.ts).
  const isCopied =
    isOwnServer &&
    isAttached &&
    isReadOnly(tokens) &&
    !isRemotePath(path) &&
    !names.files.find(path)
  if (!isInMemory && !isCopied && !OWN_PATH.test(path)) {
    if (isRemotePath(path)) return { refused: `it writes to ${path.split(/[:?]/)[0]}:` }
    if (!hasFiles) return { refused: 'it writes a file on the server (--subject-files allows it)' }
    edits.set(at, `'${names.files.add(path)}'`)
  }
  // `EXPORT DATABASE 'path'` exports the session's default database, which may hold the user's tables.
  if (statement.rule === 'ExportStatement' && !isOwnServer && at === statement.start + 2)
    return { refused: "it would write all of the server's tables to files" }
  const option = findUnsafeOption(statement.rule, tokens.slice(at + 1, statement.end))
  if (option !== undefined)
    return { refused: `goldeneye cannot tell which files ${option} affects` }
  if (isAttached) setDatabaseAlias(at, tokens, { edits, names })
  return { edits }
}

/**
 * Returns the index of the token that holds the path a statement writes to. The token may not be a
 * string.
 */
function findWrittenPath(
  { rule, start, end }: StatementNode,
  tokens: readonly Token[],
): number | undefined {
  if (rule === 'CopyStatement') return findCopyTarget(tokens, start, end)
  if (rule !== 'ExportStatement' && rule !== 'AttachStatement') return undefined
  return tokens.findIndex(({ kind }, at) => kind === 'string' && at >= start && at < end)
}

/** Returns the index of the token after COPY's TO, or undefined for COPY FROM and COPY TO STDOUT. */
function findCopyTarget(tokens: readonly Token[], start: number, end: number): number | undefined {
  let depth = 0
  for (let at = start + 1; at < end; at += 1) {
    const { text = '' } = tokens[at] ?? {}
    if (text === '(') depth += 1
    if (text === ')') depth -= 1
    if (depth > 0 || !/^(?:from|to)$/i.test(text)) continue
    const isToClient = /^stdout$/i.test(tokens[at + 1]?.text ?? '')
    return /^from$/i.test(text) || isToClient ? undefined : at + 1
  }
  return undefined
}

/** ATTACH options whose values are never paths. */
const NON_PATH_OPTIONS =
  /^(?:access_mode|encryption_(?:key|cipher)|recovery_mode|snapshot_time|storage_version)$/i

/**
 * Finds an option that may point outside the case, such as `DATA_PATH '/home'`, or whose value is
 * computed.
 */
function findUnsafeOption(rule: string, following: readonly Token[]): string | undefined {
  const isUnsafe = rule === 'AttachStatement' ? isUnsafeAttachOption : isUnsafeCopyOption
  const found = splitOptions(following).find(([name, ...value]) => name && isUnsafe(name, value))
  return found?.map(({ text }) => text).join(' ')
}

function isUnsafeAttachOption({ text: name }: Token, [value, ...more]: readonly Token[]): boolean {
  if (!value || (more.length === 0 && value.kind === 'number')) return false
  const written = value.kind === 'string' ? parseStringLiteral(value.text) : value.text
  const isDuckDB = /^type$/i.test(name) && /^duckdb$/i.test(written)
  const isNonPath = NON_PATH_OPTIONS.test(name) || /^(?:true|false)$/i.test(written)
  const isOwn = value.kind === 'string' && OWN_PATH.test(written)
  return more.length > 0 || !(isDuckDB || isNonPath || isOwn)
}

function isUnsafeCopyOption(_name: Token, value: readonly Token[]): boolean {
  const isList = /^[([{]$/.test(value[0]?.text ?? '')
  const isComputed = isList
    ? value.some(({ kind, text }) => kind === 'operator' && !/^[()[\]{},:*]$/.test(text))
    : value.length > 1
  return isComputed || value.some(({ text }) => text.includes('..'))
}

/**
 * Splits the parenthesized options at the end of a statement into token lists, each starting with
 * the option's name.
 */
function splitOptions(following: readonly Token[]): readonly (readonly Token[])[] {
  const options: Token[][] = [[]]
  let depth = 0
  for (const token of following) {
    if (/^[)\]}]$/.test(token.text)) depth -= 1
    if (depth === 1 && token.text === ',') options.push([])
    else if (depth > 0) options.at(-1)?.push(token)
    if (/^[([{]$/.test(token.text)) depth += 1
  }
  return options
}

/** Sets the alias of an ATTACH. `ATTACH 'x/crm.db'` implies the name crm, so it gets `AS ${db:crm}`. */
function setDatabaseAlias(
  path: number,
  tokens: readonly Token[],
  { edits, names }: { readonly edits: TokenEdits; readonly names: CaseNames },
): void {
  const alias = /^as$/i.test(tokens[path + 1]?.text ?? '') ? path + 2 : undefined
  const given = alias === undefined ? undefined : tokens[alias]
  if (given && toNamePart(given).isOwn) return
  const text = tokens[path]?.text ?? ''
  const name = given ? toNamePart(given).name : databaseNameFromPath(parseStringLiteral(text))
  names.databases.add(name)
  if (alias === undefined)
    edits.set(path, `${edits.get(path) ?? text} AS ${buildDatabasePlaceholder(name)}`)
  else edits.set(alias, buildDatabasePlaceholder(name))
}

function databaseNameFromPath(path: string): string {
  const file = basename(path)
  if (IN_MEMORY.test(path) || file.includes('${')) return 'memory'
  return file.replace(/\.[^.]*$/, '').toLowerCase()
}
