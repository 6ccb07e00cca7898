import { identifierName, quoteIdentifier, quoteString } from '../../sql/identifiers.js'
import type { Token } from '../../sql/lexer.js'
import type { StatementNode } from '../../sql/names/statement-facts.js'
import {
  buildDatabasePlaceholder,
  buildSchemaPlaceholder,
  type CaseNames,
  HOME,
  isInAttached,
  type NamePart,
  toNamePart,
} from './case-names.js'
import { type DefaultSchema, HOME_DEFAULT_SCHEMA } from './session-namespace.js'

/** Replacement texts for tokens, by the index of the token; an empty text removes the token. */
export type TokenEdits = Map<number, string>

/** The edits of a statement that changes a session's default schema, and the new default. */
export interface DefaultSchemaChange {
  readonly edits: TokenEdits
  readonly to: DefaultSchema
}

interface DatabaseContext {
  readonly created: CaseNames
  /**
   * The attached database that is the session's default, if any. DuckDB resolves unqualified
   * schemas there.
   */
  readonly current: string | undefined
  readonly homeDatabase: string
}

/**
 * Names a case schema in the server's own database, qualified if the session currently uses a
 * different database.
 */
function qualifyHomeSchema(schema: string, { current, homeDatabase }: DatabaseContext): string {
  return current === undefined ? schema : `"${homeDatabase}".${schema}`
}

/**
 * Maps USE, SET search_path, SET schema, RESET search_path and DISCARD ALL. Returns undefined for
 * other statements.
 */
export function mapDefaultSchemaChange(
  statement: StatementNode,
  tokens: readonly Token[],
  names: DatabaseContext,
): DefaultSchemaChange | undefined {
  const { rule, start, end } = statement
  if (rule === 'UseStatement') {
    const parts = tokens.slice(start + 1, end).filter(({ text }) => text !== '.')
    const place = mapSchemaName(parts, names)
    const edits: TokenEdits = new Map()
    for (let at = start + 1; at < end; at += 1) edits.set(at, at === start + 1 ? place.text : '')
    return { edits, to: place.to }
  }
  if (rule === 'DiscardStatement') return { edits: new Map(), to: HOME_DEFAULT_SCHEMA }
  // The server's default schema is not the case's, so RESET becomes a SET to the case's schema.
  if (rule === 'ResetStatement' && isSearchPathSetting(tokens[end - 1])) {
    const edits: TokenEdits = new Map([
      [start, 'SET'],
      [end - 1, `search_path = '${qualifyHomeSchema(HOME, names)}'`],
    ])
    return { edits, to: HOME_DEFAULT_SCHEMA }
  }
  if (rule === 'SetSchemaStatement') return mapSearchPath(tokens, { start: end - 1, end }, names)
  if (rule !== 'SetStatement' || !setsSearchPath(tokens.slice(start, end))) return undefined
  return mapSearchPath(tokens, { start: findValuesStart(tokens, start), end }, names)
}

function setsSearchPath(tokens: readonly Token[]): boolean {
  const at = tokens.findIndex(({ text }) => /^(?:=|to)$/i.test(text))
  return isSearchPathSetting(tokens[at - 1])
}

function isSearchPathSetting(token: Token | undefined): boolean {
  return /^(?:search_path|schema)$/i.test(identifierName(token?.text ?? ''))
}

function findValuesStart(tokens: readonly Token[], start: number): number {
  return tokens.findIndex(({ text }, at) => at > start && /^(?:=|to)$/i.test(text)) + 1
}

/**
 * Maps each name in a search path, inside and outside string literals. The first entry becomes the
 * default schema.
 */
function mapSearchPath(
  tokens: readonly Token[],
  { start, end }: { readonly start: number; readonly end: number },
  names: DatabaseContext,
): DefaultSchemaChange {
  const edits: TokenEdits = new Map()
  const places: DefaultSchema[] = []
  for (let at = start; at < end; at += 1) {
    const token = tokens[at] as Token
    if (token.text === ',') continue
    const isDefault = /^default$/i.test(token.text)
    if (token.kind === 'string') {
      const texts = token.text.slice(1, -1).split(',')
      const found = texts.map((text) => mapPathEntry(text.trim(), names))
      edits.set(at, `'${found.map(({ text }) => text).join(',')}'`)
      places.push(...found.flatMap(({ to }) => to ?? []))
    } else {
      const found = isDefault
        ? { text: `'${qualifyHomeSchema(HOME, names)}'`, to: HOME_DEFAULT_SCHEMA }
        : mapSchemaName([token], names)
      const isQualified = !isDefault && found.text.includes('.')
      edits.set(at, isQualified ? quoteString(found.text) : found.text)
      places.push(found.to)
    }
  }
  const [first = HOME_DEFAULT_SCHEMA, ...others] = places
  return { edits, to: { ...first, further: others.map(({ qualifier }) => qualifier) } }
}

/** Maps a search path entry from a string literal: `sales`, `crm.main`, `"Sales"`. */
function mapPathEntry(
  text: string,
  names: DatabaseContext,
): { readonly text: string; readonly to?: DefaultSchema } {
  if (text === '') return { text }
  return mapSchemaName(
    text.split('.').map((part) => ({ text: part })),
    names,
  )
}

/**
 * A search path entry can be any text and later qualifies names in other statements, so it may need
 * quotes.
 */
function quoteIfNeeded({ text, isOwn }: NamePart): string {
  return isOwn || /^(?:\w+|"(?:[^"]|"")[^"]*(?:""[^"]*)*")$/.test(text)
    ? text
    : quoteIdentifier(text)
}

function mapSchemaName(
  tokens: readonly Pick<Token, 'text'>[],
  names: DatabaseContext,
): { readonly text: string; readonly to: DefaultSchema } {
  const parts = tokens.map(toNamePart)
  const [first, second] = parts
  const rest = parts.slice(1).map(quoteIfNeeded).join('.')
  if (!first || first.isSystem || first.isTemporary)
    return { text: first?.text ?? '', to: HOME_DEFAULT_SCHEMA }
  const isDatabase = first.isOwn
    ? /^"?\$\{db:/.test(first.text)
    : names.created.databases.has(first.name)
  if (isDatabase) {
    const database = first.isOwn ? first.text : buildDatabasePlaceholder(first.name)
    const schema = second ? rest : 'main'
    return {
      text: second ? `${database}.${schema}` : database,
      to: { qualifier: `${database}.${schema}`, database },
    }
  }
  if (names.created.isNested(parts)) {
    const { text, to } = mapSchemaName([first], names)
    return { text: `${text}.${rest}`, to: { ...to, qualifier: `${to.qualifier}.${rest}` } }
  }
  // The server's own database replaces the input's database, as in `memory.main`.
  if (second) {
    const { text, to } = mapSchemaName(tokens.slice(1), { ...names, current: undefined })
    return {
      text: text === to.qualifier && !to.database ? qualifyHomeSchema(text, names) : text,
      to,
    }
  }
  const { current: database } = names
  if (database !== undefined && isInAttached(first)) {
    // Unqualified, the name could resolve to another database on the server.
    const qualifier = `${database}.${quoteIfNeeded(first)}`
    return { text: first.isOwn ? first.text : qualifier, to: { qualifier, database } }
  }
  const own = first.isOwn ? first.text : first.isHome ? HOME : buildSchemaPlaceholder(first.name)
  return { text: qualifyHomeSchema(own, names), to: { qualifier: own } }
}
