import type { Outcome, Rows } from '../model/outcome.js'
import type { StateReport, StateUnavailable } from '../model/state.js'
import { quoteIdentifier, quoteString } from '../sql/identifiers.js'
import { sentText } from '../values/postgres/cell-encoding.js'
import {
  buildCatalogQuery,
  buildMacroQuery,
  type CatalogEntry,
  parseCatalogRows,
} from './catalog-query.js'
import { buildRowTextSql, type StoredColumn } from './row-text.js'

type StoredTable = CatalogEntry & { readonly columns: readonly StoredColumn[] }

/**
 * Builds a query for each table's row count and the sum of its rows' MD5 hashes. It avoids hash(),
 * which treats 0 and -0, or 1 month and 30 days, as equal. The scope's name is masked in rows,
 * because it differs between runs.
 */
function buildTableChecksumQuery(scope: string, tables: readonly StoredTable[]): string {
  return tables
    .map(
      ({ database, schema, name, columns }, i) =>
        `SELECT '${i}', count(*)::VARCHAR, concat_ws(':', sum(md5_number_lower(text)), sum(md5_number_upper(text)))
FROM (SELECT replace(${buildRowTextSql('goldeneye_row', columns)}, ${quoteString(scope)}, 'goldeneye_scope') AS text
  FROM ${[database, schema, name].filter(Boolean).map(quoteIdentifier).join('.')} AS goldeneye_row)`,
    )
    .join('\nUNION ALL\n')
}

/** Runs one of goldeneye's internal statements and returns its outcome. */
export type RunQuery = (sql: string) => Promise<Outcome>

export interface StateScope {
  readonly schema: string
  /** Whether the plan may have created a macro. Reference and subject get the same value. */
  readonly mayHaveMacros: boolean
}

/**
 * Reads a scope's state on one node with two queries. Both start with SELECT, because a server may
 * classify a statement by its first word.
 */
export async function readState(
  node: string,
  { schema, mayHaveMacros }: StateScope,
  run: RunQuery,
): Promise<StateReport | StateUnavailable> {
  const catalog = await run(
    buildCatalogQuery(schema) + (mayHaveMacros ? buildMacroQuery(schema) : ''),
  )
  if (catalog.kind !== 'rows')
    return buildUnavailableState(node, 'the catalog could not be read', catalog)
  // Older DuckLake clients list their catalog database, which contains paths and timestamps.
  const all = parseCatalogRows(decodeRowsAsText(catalog)).filter(
    ({ database }) => !database.startsWith('__ducklake_metadata_'),
  )
  const stored = new Map(
    all.flatMap((one) => (one.columns ? [[buildQualifiedNameKey(one), one.columns]] : [])),
  )
  const tables = all
    .filter((entry) => entry.kind === 'table')
    .map((entry) => ({ ...entry, columns: stored.get(buildQualifiedNameKey(entry)) ?? [] }))
  const entries = dropViewColumns(all, tables)
  if (tables.length === 0) return buildStateReport(node, schema, entries, [])
  const contents = await readContents(schema, tables, run)
  if (contents.kind !== 'rows')
    return buildUnavailableState(node, 'the tables could not be read', contents)
  const rows = contents.rows.map(([index, count, digest]) => ({
    ...(tables[Number(index)] as CatalogEntry),
    kind: 'rows',
    // Some endpoints send an empty string as NULL.
    definition: `${count} rows ${digest ?? ''}`,
  }))
  return buildStateReport(node, schema, entries, rows)
}

/**
 * Some servers do not accept the name that their catalog reports for the default database. The retry
 * omits that name, and still qualifies the databases that the case attached.
 */
async function readContents(
  scope: string,
  tables: readonly StoredTable[],
  run: RunQuery,
): Promise<Outcome> {
  const qualified = await run(buildTableChecksumQuery(scope, tables))
  const isAttached = ({ database }: StoredTable) => database.startsWith(`${scope}_`)
  const others = new Set(
    tables.filter((table) => !isAttached(table)).map(({ database }) => database),
  )
  if (qualified.kind !== 'error' || others.size !== 1) return qualified
  const unqualified = tables.map((table) =>
    isAttached(table) ? table : { ...table, database: '' },
  )
  return run(buildTableChecksumQuery(scope, unqualified))
}

/**
 * Drops the columns of views. They follow from the view's SQL, and a node knows them only after the
 * view was used.
 */
function dropViewColumns(
  entries: readonly CatalogEntry[],
  tables: readonly CatalogEntry[],
): readonly CatalogEntry[] {
  const tableKeys = new Set(tables.map(buildQualifiedNameKey))
  return entries.filter(
    (entry) => entry.kind !== 'columns' || tableKeys.has(buildQualifiedNameKey(entry)),
  )
}

function buildQualifiedNameKey({ database, schema, name }: CatalogEntry): string {
  return JSON.stringify([database, schema, name])
}

function buildStateReport(
  node: string,
  schema: string,
  entries: readonly CatalogEntry[],
  contents: readonly CatalogEntry[],
): StateReport {
  const objects = new Map<string, string>()
  // The SQL of a view or index contains the schema name, which differs between runs.
  for (const entry of [...entries, ...contents].sort(compareByKindAndName))
    objects.set(buildObjectKey(schema, entry), entry.definition.replaceAll(schema, '${schema}'))
  return { node, kind: 'state', objects }
}

function compareByKindAndName(a: CatalogEntry, b: CatalogEntry): number {
  const [left, right] = [a, b].map((e) => JSON.stringify([e.kind, e.database, e.schema, e.name]))
  return (left as string) < (right as string) ? -1 : left === right ? 0 : 1
}

/**
 * Builds a key such as `table:${schema}.t`. It uses placeholders and omits the main database, so
 * that it is the same on every target.
 */
function buildObjectKey(scope: string, { kind, database, schema, name }: CatalogEntry): string {
  const db = database.startsWith(`${scope}_`) ? `\${db:${database.slice(scope.length + 1)}}` : ''
  const inSchema = schema.startsWith(`${scope}_`)
    ? `\${schema:${schema.slice(scope.length + 1)}}`
    : schema === scope
      ? '${schema}'
      : schema
  const object = kind === 'database' || kind === 'schema' ? '' : name.replaceAll(scope, '${schema}')
  return `${kind}:${[db, inSchema, object].filter((part) => part !== '').join('.')}`
}

function buildUnavailableState(node: string, what: string, outcome: Outcome): StateUnavailable {
  const why = describeFailure(outcome)
  return { node, kind: 'unavailable', reason: `${what}: ${why.split('\n')[0]}`, outcome }
}

function describeFailure(outcome: Outcome): string {
  if (outcome.kind === 'error') return outcome.message
  if (outcome.kind === 'violation') return outcome.what
  return outcome.kind === 'unknown' ? outcome.detail : 'no result set came'
}

/** Decodes every cell as text, whatever type the endpoint declares. */
function decodeRowsAsText({ columns, rows }: Rows): Rows['rows'] {
  return rows.map((row) =>
    columns.map(({ type }, at) => (row[at] ? sentText(row[at], type) : (row[at] ?? null))),
  )
}
