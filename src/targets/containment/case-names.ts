import { identifierName, normalizeIdentifier } from '../../sql/identifiers.js'
import type { Token } from '../../sql/lexer.js'
import type { ObjectKind } from '../../sql/names/object-names.js'
import { WrittenFiles } from './written-files.js'

/**
 * Schemas and databases that every server has. A case never writes to them, except for its
 * temporary objects.
 */
const SYSTEM = new Set(['pg_catalog', 'information_schema', 'system', 'pg_toast'])
const TEMPORARY = new Set(['temp', 'pg_temp'])

/** Names that an input uses for its default schema or database. They map to the case's own schema. */
const HOME_SCHEMAS = new Set(['main', 'public', 'memory'])

export const HOME = '${schema}'

/**
 * Matches a placeholder for one of the case's names. The DuckLake client prefixes the catalog's
 * database name.
 */
const OWN = /^(?:__ducklake_metadata_)?\$\{(?:schema|schema:[a-z][a-z0-9_]*|db:[a-z][a-z0-9_]*)\}$/

/** The objects that a case has created so far, by the lowercase names that its statements use. */
export class CaseNames {
  readonly databases = new Set<string>()
  readonly schemas = new Set<string>()
  /** The schemas that it has created directly inside another one, as `sales.eu` (DuckDB 2.0). */
  private readonly nested = new Set<string>()
  /** The schemas (with their database) in which the case has created each object, by `buildObjectKey`. */
  readonly places = new Map<string, Set<string>>()
  readonly types = new Set<string>()
  readonly functions = new Set<string>()
  readonly files = new WrittenFiles()

  /** Follows CREATE SCHEMA. Its first qualifier is a database, unless the case has such a schema. */
  addSchema(parts: readonly NamePart[]): void {
    const [parent, child] = parts.slice(-2)
    if (!parent) return
    const isSchema = parent.name === 'main' || parent.text === HOME || this.schemas.has(parent.name)
    if (child && isSchema && !this.databases.has(parent.name))
      this.nested.add(`${parent.name}.${child.name}`)
    this.schemas.add((child ?? parent).name)
  }

  /** Whether a name starts with a schema and one of its children, and not with a database. */
  isNested([parent, child]: readonly NamePart[]): boolean {
    return this.nested.has(`${parent?.name}.${child?.name}`)
  }
}

/** A function or type may have the same name as a table. */
export function buildObjectKey(kind: ObjectKind, name: string): string {
  return kind === 'function' || kind === 'type' ? `${kind} ${name}` : name
}

export interface NamePart {
  readonly text: string
  /** The name without quotes, in lower case. */
  readonly name: string
  readonly isOwn: boolean
  readonly isSystem: boolean
  readonly isTemporary: boolean
  readonly isHome: boolean
}

export function toNamePart({ text }: Pick<Token, 'text'>): NamePart {
  const name = normalizeIdentifier(text)
  return {
    text,
    name,
    // The DuckLake client quotes names, so a quoted placeholder counts, too.
    isOwn: text.includes('${') && OWN.test(identifierName(text)),
    isSystem: SYSTEM.has(name),
    isTemporary: TEMPORARY.has(name),
    isHome: HOME_SCHEMAS.has(name) || name === '$user',
  }
}

/**
 * Whether an unqualified schema name refers to a schema of the session's current attached database.
 * Such a schema keeps its name.
 */
export function isInAttached({ isHome, name }: NamePart): boolean {
  return !isHome || name === 'main'
}

export function buildSchemaPlaceholder(name: string): string {
  return `\${schema:${encodeName(name)}}`
}

export function buildDatabasePlaceholder(name: string): string {
  return `\${db:${encodeName(name)}}`
}

/**
 * Encodes a name in the characters that a placeholder allows. Distinct names stay distinct. The
 * result never ends in a suffix that is special to a server: BoilStream streams the tables of a
 * database named `x__stream` to consumers.
 */
function encodeName(name: string): string {
  const coded = name
    .replaceAll(/[^a-z0-9_]/g, (sign) => `_${sign.codePointAt(0)?.toString(16)}_`)
    .replace(/__stream$/, '__stream_')
  return /^[a-z]/.test(coded) ? coded : `x${coded}`
}
