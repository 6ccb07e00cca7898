import { identifierName } from '../../sql/identifiers.js'
import type { Token } from '../../sql/lexer.js'

/** Schemas and databases that every server has. Nothing is written there except a session's own temporary objects. */
const SYSTEM = new Set(['pg_catalog', 'information_schema', 'system', 'pg_toast'])
const TEMPORARY = new Set(['temp', 'pg_temp'])

/** Names of an input's default schema or database. The case's own schema takes their place. */
const HOME_SCHEMAS = new Set(['main', 'public', 'memory'])

export const HOME = '${schema}'

/** A placeholder for one of the case's own names. The DuckLake client puts a prefix before the catalog's database. */
const OWN = /^(?:__ducklake_metadata_)?\$\{(?:schema|schema:[a-z][a-z0-9_]*|db:[a-z][a-z0-9_]*)\}$/

/** What the statements of a case have made so far, by the names that they use, in lower case. */
export class CaseNames {
  readonly databases = new Set<string>()
  readonly schemas = new Set<string>()
  /** For each table name, the schemas (with their database) in which the case has created such a table. */
  readonly tables = new Map<string, Set<string>>()
  readonly types = new Set<string>()
  readonly functions = new Set<string>()
  /** Files that the case wrote: the path in the input, and the path that was sent. */
  readonly files = new Map<string, string>()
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

export function partOf({ text }: Pick<Token, 'text'>): NamePart {
  const name = identifierName(text).toLowerCase()
  return {
    text,
    name,
    // Also in quotes, as the DuckLake client writes names.
    isOwn: text.includes('${') && OWN.test(identifierName(text)),
    isSystem: SYSTEM.has(name),
    isTemporary: TEMPORARY.has(name),
    isHome: HOME_SCHEMAS.has(name) || name === '$user',
  }
}

/** Whether a name without a database means a schema of the attached database that a session uses. It keeps its name there. */
export function isInAttached({ isHome, name }: NamePart): boolean {
  return !isHome || name === 'main'
}

export function ownSchema(name: string): string {
  return `\${schema:${plain(name)}}`
}

export function ownDatabase(name: string): string {
  return `\${db:${plain(name)}}`
}

/**
 * A name in the characters that a placeholder allows. Different names stay different, and none ends in a suffix that
 * has a meaning to a server: BoilStream feeds the tables of a database called `x__stream` to others.
 */
function plain(name: string): string {
  const coded = name
    .replaceAll(/[^a-z0-9_]/g, (sign) => `_${sign.codePointAt(0)?.toString(16)}_`)
    .replace(/__stream$/, '__stream_')
  return /^[a-z]/.test(coded) ? coded : `x${coded}`
}
