import { identifierName } from '../../../sql/identifiers.js'
import { wordOf } from '../../../sql/lexer.js'
import type { StatementReader } from '../../../sql/names/statement-facts.js'
import { splitStatements } from '../../../sql/split.js'
import { isInScope } from '../../own-names.js'
import { buildInScopeSql } from '../../state/portable-catalog.js'
import type { RunQuery } from '../../state/table-contents.js'
import { HOOK_OBJECTS } from './sql-hooks.js'

/** A database, schema or table. The parts that it does not have are empty. */
export interface HookedObject {
  readonly kind: (typeof HOOK_OBJECTS)[number]
  readonly database: string
  readonly schema: string
  readonly table: string
}

/** Lists the committed objects of a scope, parents first. Undefined if the catalog cannot be read. */
export async function listHookedObjects(
  scope: string,
  isDuckDB: boolean,
  run: RunQuery,
): Promise<readonly HookedObject[] | undefined> {
  const found = await run(isDuckDB ? buildDuckDBQuery(scope) : buildStandardQuery(scope))
  if (found.kind !== 'rows') return undefined
  return HOOK_OBJECTS.flatMap((kind) =>
    found.rows
      .filter((row) => row[0] === kind)
      .map(([, database, schema, table]) => ({
        kind,
        database: database ?? '',
        schema: schema ?? '',
        table: table ?? '',
      })),
  ).filter(({ database, schema }) => isInScope(database, scope) || isInScope(schema, scope))
}

/** Omits the contents of read-only databases, in which nothing was created. */
function buildDuckDBQuery(scope: string): string {
  const isOwnDatabase = buildInScopeSql('database_name', scope)
  const where = `WHERE NOT internal AND (${isOwnDatabase} OR ${buildInScopeSql('schema_name', scope)})
  AND database_name IN (SELECT database_name FROM duckdb_databases() WHERE NOT readonly)`
  return `SELECT 'Database', database_name, '', '' FROM duckdb_databases() WHERE ${isOwnDatabase}
UNION ALL SELECT 'Schema', database_name, schema_name, '' FROM duckdb_schemas() ${where}
UNION ALL SELECT 'Table', database_name, schema_name, table_name FROM duckdb_tables() ${where}`
}

function buildStandardQuery(scope: string): string {
  const isOwnDatabase = buildInScopeSql('catalog_name', scope)
  return `SELECT DISTINCT 'Database', catalog_name, '', '' FROM information_schema.schemata WHERE ${isOwnDatabase}
UNION ALL SELECT 'Schema', catalog_name, schema_name, '' FROM information_schema.schemata
WHERE ${buildInScopeSql('schema_name', scope)} OR (${isOwnDatabase} AND schema_name <> 'main')
UNION ALL SELECT 'Table', table_catalog, table_schema, table_name FROM information_schema.tables
WHERE table_type = 'BASE TABLE' AND (${buildInScopeSql('table_schema', scope)} OR ${buildInScopeSql('table_catalog', scope)})`
}

/** Statements after which a name no longer refers to the same object. */
const REMOVES =
  /^(?:DROP (?:TABLE|SCHEMA)|DETACH|ALTER DATABASE|(?:CREATE|ATTACH) OR REPLACE|ALTER TABLE .* RENAME TO)\b/

/** Returns a test for the objects that a text drops, replaces or renames, including those inside them. */
export function findRemovedObjects(
  sql: string,
  reader: StatementReader,
): (object: HookedObject) => boolean {
  const removed = splitStatements(sql).flatMap(({ text }) => {
    const { tokens, facts } = reader.read(text)
    if (!facts || !REMOVES.test(tokens.map(wordOf).join(' '))) return []
    return facts.names
      .filter(({ use }) => use !== 'reads')
      .map(({ kind, start, end }) => {
        const parts = tokens.slice(start, end).filter((token) => token.text !== '.')
        return toKey(kind, ...parts.map((part) => identifierName(part.text)))
      })
  })
  return ({ database, schema, table }) =>
    [
      toKey('database', database),
      toKey('schema', schema),
      toKey('schema', database, schema),
      toKey('table', schema, table),
      toKey('table', database, schema, table),
      ...(schema === 'main' ? [toKey('table', database, table)] : []),
    ].some((key) => removed.includes(key))
}

function toKey(...parts: readonly string[]): string {
  return JSON.stringify(parts).toLowerCase()
}
