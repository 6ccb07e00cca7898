import { normalizeIdentifier, quoteIdentifier, quoteString } from '../../sql/identifiers.js'
import { isSignificant, type Token, tokenize } from '../../sql/lexer.js'
import { listNameTokens, type ObjectName } from '../../sql/names/object-names.js'
import { parseStringLiteral } from '../../sql/string-value.js'
import {
  buildDatabasePlaceholder,
  buildObjectKey,
  buildSchemaPlaceholder,
  type CaseNames,
  HOME,
  isInAttached,
  type NamePart,
  toNamePart,
} from './case-names.js'
import { NEW_SESSION, type SessionNamespace } from './session-namespace.js'

export interface MappedName {
  readonly text: string
  /** Set if the statement would change something outside the case. */
  readonly refused?: string
}

export interface NameMappingContext {
  readonly names: CaseNames
  readonly session: SessionNamespace
  /** The schema of temporary objects: `temp`, or `pg_temp` on PostgreSQL. */
  readonly temporarySchema: string
  readonly homeDatabase: string | undefined
  /** The view that the statement creates. DuckDB searches its schema first. */
  readonly view?: { readonly name: string; readonly qualifier: string }
  /** Leaves unqualified names as they are, because the session's default is one of the case's databases. */
  readonly keepsUnqualified: boolean
}

/** System views that resolve without a schema. */
export const SYSTEM_VIEW = /^(?:pg_|duckdb_|pragma_|sqlite_(?:temp_)?(?:master|schema)$)/
/** Table names that DuckDB reads as files. */
export const FILE_AS_TABLE = /[/\\]|\.(?:csv|tsv|json|ndjson|jsonl|parquet|db|duckdb)(?:\.\w+)?$/i

/** Qualifies a name with the case's schema or database, replacing any qualifier from the input. */
export function mapObjectName(
  name: ObjectName,
  tokens: readonly Token[],
  context: NameMappingContext,
): MappedName {
  if (name.isString) return mapNameInStringLiteral(name, tokens, context)
  if (name.isFixed) return { text: tokens[name.start]?.text ?? '' }
  return mapNameParts(name, listNameTokens(name, tokens), context)
}

/** Maps a name inside a string literal, such as `'public.ids'`, and quotes it again. */
function mapNameInStringLiteral(
  name: ObjectName,
  tokens: readonly Token[],
  context: NameMappingContext,
): MappedName {
  const text = tokens[name.start]?.text ?? ''
  // `'16384'::regclass` is an OID, like `16384::regclass`. As an argument of nextval it is not a read.
  const isOid = /^'\d+'$/.test(text) && tokens[name.end]?.text === '::'
  if (isOid && name.kind === 'table' && name.use === 'reads') return { text }
  // \u and U& escapes could hide a name from this check.
  const inside = /^u/i.test(text) ? [] : tokenize(parseStringLiteral(text)).filter(isSignificant)
  const isName = inside.every(({ text }, index) => (index % 2 === 0 ? isPart(text) : text === '.'))
  if (inside.length === 0 || !isName)
    return name.use === 'reads'
      ? { text }
      : { text, refused: `goldeneye cannot tell what ${text} refers to` }
  const parts = inside.filter((_, index) => index % 2 === 0)
  if (name.kind === 'database' && !isAttached(parts[0] as Token, context))
    return { text, refused: `${text} was not attached by this case` }
  const mapped = mapNameParts({ ...name, isString: undefined }, parts, context)
  return { ...mapped, text: quoteString(mapped.text) }
}

function isAttached(token: Token, { names }: NameMappingContext): boolean {
  const { isOwn, name } = toNamePart(token)
  return isOwn || names.databases.has(name)
}

function isPart(text: string): boolean {
  return /^[\w"$]/.test(text)
}

type Naming = Omit<ObjectName, 'start' | 'end'>

function mapNameParts(
  name: Naming,
  tokens: readonly Token[],
  context: NameMappingContext,
): MappedName {
  const parts = tokens.map(toNamePart)
  const whole = parts.map(({ text }) => text).join('.')
  const [first, second] = parts
  if (!first) return { text: whole }
  if (name.kind === 'database') return { text: mapDatabaseName(first) }
  if (name.kind === 'schema') return mapSchema(name, parts, context)
  if (name.kind === 'column') return { text: mapColumnReference(parts, context) }
  if (name.kind === 'owner') return mapOwnedByName(name, tokens, context)
  if (!second) return { text: mapUnqualified(name, tokens[0] as Token, context) }
  if (first.isOwn || first.isTemporary) return { text: whole }
  // DuckDB searches temp.main first.
  if (parts.length === 2 && first.name === 'main' && isTemporaryObject(name, second.name, context))
    return { text: `${context.temporarySchema}.${second.text}` }
  if (first.isSystem) return { text: whole, ...rejectSystemWrite(name, whole) }
  if (name.kind === 'function' && name.use === 'reads' && isBuiltIn(parts, context))
    return { text: parts.at(-1)?.text ?? whole }
  // In parentheses, the column cannot be taken for one of the user's schemas.
  if (isMethodCall(name, parts, context))
    return {
      text: `(${parts
        .slice(0, -1)
        .map(({ text }) => text)
        .join('.')}).${parts.at(-1)?.text}`,
    }
  return { text: [...mapQualifier(parts.slice(0, -1), context), parts.at(-1)?.text].join('.') }
}

/** As in DuckDB, `a.f()` means `f(a)` unless a schema `a` has the function. PostgreSQL has no such calls. */
function isMethodCall(
  { maybeMethod, use }: Naming,
  parts: readonly NamePart[],
  { names, temporarySchema }: NameMappingContext,
): boolean {
  if (!maybeMethod || use !== 'reads' || temporarySchema === 'pg_temp') return false
  const [qualifier, called] = parts.slice(-2) as [NamePart, NamePart]
  if (qualifier.isOwn || qualifier.name === 'public' || qualifier.name === 'main') return false
  if (names.databases.has(qualifier.name)) return false
  return !(
    names.functions.has(called.name) &&
    (qualifier.isHome || names.schemas.has(qualifier.name))
  )
}

function rejectSystemWrite({ use }: Naming, whole: string): Pick<MappedName, 'refused'> {
  return use === 'reads' ? {} : { refused: `${whole} belongs to the server, not to this case` }
}

/**
 * `main.list_value(1)` is a DuckDB built-in that also works without `main`. On PostgreSQL, the
 * qualified name could be a user's function.
 */
function isBuiltIn(parts: readonly NamePart[], { names }: NameMappingContext): boolean {
  const last = parts.at(-1)?.name ?? ''
  return parts[0]?.name === 'main' && !names.functions.has(last)
}

/** Maps the schema, or the database and schema, of a qualified name. */
function mapQualifier(parts: readonly NamePart[], context: NameMappingContext): readonly string[] {
  const [first, second] = parts
  if (!first) return [HOME]
  if (first.isOwn) return parts.map(({ text }) => text)
  if (context.names.databases.has(first.name))
    return [buildDatabasePlaceholder(first.name), ...parts.slice(1).map(({ text }) => text)]
  if (context.names.isNested(parts))
    return [...mapQualifier([first], context), ...parts.slice(1).map(({ text }) => text)]
  // Drop the database from `crm.sales.t`: it is the input's source database, and the case keeps all
  // schemas in one database.
  const { database } = context.session.at
  if (database !== undefined && first.name === 'memory' && context.homeDatabase) {
    const atHome = { ...context, session: NEW_SESSION }
    return [quoteIdentifier(context.homeDatabase), ...mapQualifier(parts.slice(1), atHome)]
  }
  if (second) return mapQualifier(parts.slice(1), context)
  if (database !== undefined && isInAttached(first)) return [database, first.text]
  return [first.isHome ? HOME : buildSchemaPlaceholder(first.name)]
}

function isTemporaryObject(
  { kind, use }: Naming,
  bare: string,
  { session }: NameMappingContext,
): boolean {
  return use !== 'creates' && session.temporary.has(buildObjectKey(kind, bare))
}

function mapUnqualified(name: Naming, token: Token, context: NameMappingContext): string {
  const { names, temporarySchema, keepsUnqualified } = context
  const { text } = token
  const bare = normalizeIdentifier(text)
  if (name.isTemporary || (token.kind === 'string' && name.kind === 'table')) return text
  if (name.kind === 'type' && name.use === 'reads' && !names.types.has(bare)) return text
  if (name.kind === 'function' && name.use === 'reads' && !names.functions.has(bare)) return text
  if (isTemporaryObject(name, bare, context)) {
    // If the temporary object is missing on a node, its bare name could resolve to one of the user's.
    const isHarmless = name.kind === 'type' && name.use === 'reads'
    return isHarmless ? text : `${temporarySchema}.${text}`
  }
  if (name.kind === 'table' && name.use === 'reads' && !names.places.has(bare)) {
    if (name.maybeSetting || SYSTEM_VIEW.test(bare) || FILE_AS_TABLE.test(bare)) return text
  }
  return keepsUnqualified ? text : `${findSchema(bare, name, context)}.${text}`
}

/**
 * Finds the first schema in the search path that has the object. The input's default schema comes
 * last, as in DuckDB.
 */
function findSchema(
  bare: string,
  { kind, use }: Naming,
  { names, session, view }: NameMappingContext,
): string {
  const { qualifier, further = [], database } = session.at
  const places = names.places.get(buildObjectKey(kind, bare))
  if (view && view.name !== bare && places?.has(view.qualifier)) return view.qualifier
  if (use === 'creates' || database !== undefined || !places) return qualifier
  const found = [qualifier, ...further, HOME].find((one) => places.has(one))
  // DuckDB also finds a column's type next to the table. Wherever the case has created it, it is the case's own.
  return found ?? (kind === 'type' && use === 'reads' ? [...places].at(-1) : undefined) ?? qualifier
}

function mapDatabaseName({ isOwn, isTemporary, name, text }: NamePart): string {
  return isOwn || isTemporary ? text : buildDatabasePlaceholder(name)
}

function mapSchema(
  name: Naming,
  parts: readonly NamePart[],
  context: NameMappingContext,
): MappedName {
  const whole = parts.map(({ text }) => text).join('.')
  const last = parts.at(-1) as NamePart
  if (last.isSystem || last.isTemporary) return { text: whole, ...rejectSystemWrite(name, whole) }
  // SHOW TABLES FROM also accepts a database.
  const isDatabase = name.use === 'reads' && context.names.databases.has(last.name)
  return {
    text: isDatabase ? buildDatabasePlaceholder(last.name) : mapQualifier(parts, context).join('.'),
  }
}

/**
 * Maps `OWNED BY a.b`, which is table b of a schema or column b of a table, depending on what the
 * case created.
 */
function mapOwnedByName(
  name: Naming,
  tokens: readonly Token[],
  context: NameMappingContext,
): MappedName {
  const table: Naming = { ...name, kind: 'table' }
  const [last, before] = tokens.map(toNamePart).reverse()
  // In PostgreSQL, NONE is a keyword here.
  if (!last || (!before && last.text.toUpperCase() === 'NONE')) return { text: last?.text ?? '' }
  if (!before || !isTable(before, tokens.length, context))
    return mapNameParts(table, tokens, context)
  const { text, refused } = mapNameParts(table, tokens.slice(0, -1), context)
  return { text: `${text}.${last.text}`, refused }
}

/** Whether the second-to-last part names a table instead of a schema. */
function isTable(part: NamePart, partCount: number, context: NameMappingContext): boolean {
  const { names, session } = context
  if (part.isOwn || part.isHome || part.isSystem || names.schemas.has(part.name)) return false
  return partCount > 2 || names.places.has(part.name) || session.temporary.has(part.name)
}

/** `a.b.c` may be a field of a column, so a part is mapped only if it is known as a schema or database. */
function mapColumnReference(parts: readonly NamePart[], context: NameMappingContext): string {
  const [first, second] = parts as readonly [NamePart, NamePart]
  const texts = parts.map(({ text }) => text)
  const isDatabase =
    parts.length > 3 &&
    !first.isOwn &&
    (second.isHome || second.isOwn || (first.isHome && context.names.schemas.has(second.name)))
  if (isDatabase) return [...mapQualifier(parts.slice(0, 2), context), ...texts.slice(2)].join('.')
  const { databases, schemas } = context.names
  const isKnown = first.isHome || databases.has(first.name) || schemas.has(first.name)
  return isKnown
    ? [...mapQualifier(parts.slice(0, 1), context), ...texts.slice(1)].join('.')
    : texts.join('.')
}
