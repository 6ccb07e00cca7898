import type { Row } from '../core/outcome.js'
import type { StateOptions } from '../core/state.js'
import { quoteString } from '../sql/identifiers.js'
import { isSinceDuckDB2 } from './duckdb/version.js'
import type { StoredColumn } from './row-text.js'

/** A catalog object, with its whole definition as one string. */
export interface CatalogEntry {
  readonly kind: string
  readonly database: string
  /** For a nested schema, the whole path. See `splitSchemaPath`. */
  readonly schema: string
  readonly name: string
  readonly definition: string
  /** Set only for the `columns` entry of a table. */
  readonly columns?: readonly StoredColumn[]
}

/** Separates the fields of a definition that is assembled on the client. */
const SEPARATOR = '\u001f'

/** The names of an entry's outermost schema and of the schemas nested in it. */
export function splitSchemaPath(schema: string): readonly string[] {
  return schema.split(SEPARATOR)
}

const COMMENT = "'comment=' || {comment}::VARCHAR"

/** A SQL condition that selects the catalog rows of a scope's schemas and databases. */
function buildScopeCondition(schema: string): string {
  const prefix = quoteString(`${schema}_`)
  return `(schema_name = ${quoteString(schema)} OR starts_with(schema_name, ${prefix}) OR starts_with(database_name, ${prefix}))`
}

/** The query over one catalog function. It writes `{name}` for a column that a server may lack. */
interface Section {
  readonly source: string
  readonly select: string
  readonly join?: string
  readonly where: string
}

/**
 * Lists every object in a scope: kind, database, schema, name and definition. It omits OIDs, paths,
 * estimates, and the DEFAULT NULL that DuckLake gives every column. Views are listed by their SQL
 * text, because their columns are bound lazily. A table gets one row per column and constraint:
 * joining those on the client takes a third of the time that DuckDB needs to plan the aggregation.
 */
function listSections(schema: string, isAfterFault = false): readonly Section[] {
  const all = buildScopeCondition(schema)
  const own = `${all} AND NOT internal`
  // DuckDB persists only a sequence's next value, which becomes its start value when it is reloaded.
  const [start, value] = isAfterFault
    ? ['', "'next ' || regexp_extract({sql}, '.* START (-?[0-9]+)', 1)"]
    : ['{start_value}, ', "coalesce({last_value}::VARCHAR, 'unused')"]
  return [
    {
      source: 'duckdb_databases',
      select: `'database', database_name, '', database_name,
  coalesce('readonly=' || {readonly}::VARCHAR, '')`,
      where: `starts_with(database_name, ${quoteString(`${schema}_`)})`,
    },
    {
      source: 'duckdb_schemas',
      select: "'schema', database_name, schema_name, schema_name, coalesce({comment}::VARCHAR, '')",
      where: own,
    },
    {
      source: 'duckdb_tables',
      select: `'table', database_name, schema_name, table_name,
  concat_ws(' ', 'temporary=' || {temporary}::VARCHAR, ${COMMENT})`,
      where: own,
    },
    {
      source: 'duckdb_columns',
      select: `'columns', database_name, schema_name, table_name,
  concat_ws(chr(31), lpad(column_index::VARCHAR, 9, '0'), column_name, data_type, concat_ws(' ',
    CASE WHEN {is_nullable} THEN 'NULL' ELSE 'NOT NULL' END,
    'DEFAULT ' || nullif({column_default}, 'NULL'), 'COMMENT ' || {comment}::VARCHAR))`,
      where: own,
    },
    {
      source: 'duckdb_constraints',
      select: `'constraints', database_name, schema_name, table_name,
  concat_ws(' ', constraint_type, {constraint_column_names}::VARCHAR, {constraint_text},
    {referenced_table}, {referenced_column_names}::VARCHAR)`,
      where: all,
    },
    {
      source: 'duckdb_views',
      select: `'view', database_name, schema_name, view_name, concat_ws(' ', {sql}, ${COMMENT})`,
      where: own,
    },
    {
      source: 'duckdb_indexes',
      select: `'index', database_name, schema_name, index_name,
  concat_ws(' ', 'unique=' || {is_unique}::VARCHAR, table_name, {expressions}::VARCHAR, {sql}, ${COMMENT})`,
      where: all,
    },
    {
      source: 'duckdb_sequences',
      select: `'sequence', database_name, schema_name, sequence_name,
  concat_ws(' ', ${start}{min_value}, {max_value}, {increment_by}, {cycle}::VARCHAR, ${COMMENT})`,
      where: all,
    },
    {
      source: 'duckdb_sequences',
      select: `'sequence value', database_name, schema_name, sequence_name, ${value}`,
      where: all,
    },
    {
      source: 'duckdb_types',
      select: `'type', database_name, schema_name, type_name, concat_ws(' ', {logical_type}, {labels}::VARCHAR, ${COMMENT})`,
      where: own,
    },
  ]
}

/** All that is needed to read the rows of some tables. */
function listTableSections(schema: string): readonly Section[] {
  return listSections(schema).filter(({ source }) => /^duckdb_(?:tables|columns)$/.test(source))
}

function buildMacroSection(schema: string): Section {
  return {
    source: 'duckdb_functions',
    select: `'macro', database_name, schema_name, function_name,
  concat({parameters}::VARCHAR, chr(31), concat_ws(' ', function_type, {parameters}::VARCHAR, {macro_definition}, ${COMMENT}))`,
    where: `${buildScopeCondition(schema)}
  AND NOT internal AND function_type IN ('macro', 'table_macro')`,
  }
}

function buildTriggerSection(schema: string): Section {
  return {
    source: 'duckdb_triggers',
    select: "'trigger', database_name, schema_name, table_name || '.' || trigger_name, {sql}",
    where: buildScopeCondition(schema),
  }
}

/** The catalog names only an object's innermost schema, so this lists the full path of each one in a scope. */
function buildSchemaPaths(schema: string): string {
  return `WITH RECURSIVE goldeneye_paths (id, root, path) AS (
  SELECT oid, schema_name, schema_name FROM duckdb_schemas() WHERE parent_schema_oid IS NULL AND ${buildScopeCondition(schema)}
  UNION ALL
  SELECT oid, root, path || chr(31) || schema_name FROM duckdb_schemas() JOIN goldeneye_paths ON parent_schema_oid = id)`
}

/** Makes a section select its objects through `buildSchemaPaths`. */
function includeNestedSchemas(section: Section): Section {
  const { source, select, where } = section
  if (source === 'duckdb_databases') return section
  return {
    source,
    select: select.replace('schema_name', 'goldeneye_paths.path'),
    join: ` JOIN goldeneye_paths ON id = ${source === 'duckdb_schemas' ? 'oid' : 'schema_oid'}`,
    where: where.replaceAll('schema_name', 'root'),
  }
}

const OPTIONAL_COLUMN = /\{(\w+)\}/g

/** A missing column reads as NULL, and the section of a missing function is left out. */
function joinSections(sections: readonly Section[], missing: readonly string[]): string {
  return sections
    .filter(({ source }) => !missing.includes(source))
    .map(({ source, select, join = '', where }) => {
      const columns = select.replaceAll(OPTIONAL_COLUMN, (_, name: string) =>
        missing.includes(`${source}.${name}`) ? 'NULL' : name,
      )
      return `SELECT ${columns}\nFROM ${source}()${join} WHERE ${where}`
    })
    .join('\nUNION ALL\n')
}

export interface CatalogQueryOptions
  extends Pick<StateOptions, 'isAfterFault' | 'missingCatalog' | 'tables'> {
  /** duckdb_functions() is slower than the rest of the catalog, so macros are read only if the case may have created one. */
  readonly mayHaveMacros?: boolean
  /** The target's DuckDB version. Since 2.0, the catalog has triggers and nested schemas. */
  readonly duckdb?: string
}

/** Builds one query over DuckDB's catalog functions that lists every object in a scope. */
export function buildCatalogQuery(
  schema: string,
  { isAfterFault, mayHaveMacros, duckdb, missingCatalog = [], tables }: CatalogQueryOptions = {},
): string {
  const macros = mayHaveMacros && !tables ? [buildMacroSection(schema)] : []
  const sections = tables ? listTableSections(schema) : listSections(schema, isAfterFault)
  if (!isSinceDuckDB2(duckdb)) return joinSections([...sections, ...macros], missingCatalog)
  // duckdb_functions() has no schema OID, so it cannot place a macro in a nested schema.
  const nested = [...sections, ...(tables ? [] : [buildTriggerSection(schema)])].map(
    includeNestedSchemas,
  )
  return `SELECT * FROM (${buildSchemaPaths(schema)}\n${joinSections([...nested, ...macros], missingCatalog)}) AS entries`
}

/** Without these, goldeneye can neither read a case's tables nor find what it has left behind. */
const REQUIRED_SOURCES = ['duckdb_databases', 'duckdb_schemas', 'duckdb_tables', 'duckdb_columns']

/**
 * Lists the catalog functions and columns that a server lacks, such as `duckdb_types` or
 * `duckdb_views.comment`. Undefined if it lacks too much for a final state to be read.
 */
export async function findMissingCatalog(
  schema: string,
  succeeds: (sql: string) => Promise<boolean>,
): Promise<readonly string[] | undefined> {
  if (await succeeds(buildCatalogQuery(schema))) return []
  const missing = new Set<string>()
  for (const section of [...listSections(schema), buildMacroSection(schema)]) {
    const { source, select } = section
    const worksWithout = (names: readonly string[]) => succeeds(joinSections([section], names))
    if (await worksWithout([])) continue
    const columns = [...select.matchAll(OPTIONAL_COLUMN)].map(([, name]) => `${source}.${name}`)
    if (!(await worksWithout(columns))) {
      if (REQUIRED_SOURCES.includes(source)) return undefined
      missing.add(source)
      continue
    }
    for (const column of new Set(columns))
      if (!(await worksWithout(columns.filter((other) => other !== column)))) missing.add(column)
  }
  const missingCatalog = [...missing]
  return (await succeeds(buildCatalogQuery(schema, { missingCatalog })))
    ? missingCatalog
    : undefined
}

export function parseCatalogRows(rows: readonly Row[]): readonly CatalogEntry[] {
  const entries: CatalogEntry[] = []
  const inParts = new Map<string, CatalogEntry[]>()
  for (const entry of rows.map(parseCatalogRow)) {
    if (!(entry.kind in MERGERS)) entries.push(entry)
    else {
      const key = JSON.stringify([entry.kind, entry.database, entry.schema, entry.name])
      const parts = inParts.get(key)
      if (parts) parts.push(entry)
      else inParts.set(key, [entry])
    }
  }
  return [...entries, ...[...inParts.values()].map(mergeEntries)]
}

function parseCatalogRow([kind, database, schema, name, definition]: Row): CatalogEntry {
  return {
    kind: kind ?? '',
    database: database ?? '',
    schema: schema ?? '',
    name: name ?? '',
    definition: definition ?? '',
  }
}

type Definition = Pick<CatalogEntry, 'definition' | 'columns'>

/** For each object kind that has several rows: how to merge the sorted definitions into one. */
const MERGERS: Readonly<Record<string, (parts: readonly string[]) => Definition>> = {
  columns: (parts) => {
    const columns = parts.map((part) => {
      const [, name = '', type = '', ...more] = part.split(SEPARATOR)
      return { name, type, text: `"${name}" ${type} ${more.join(SEPARATOR)}` }
    })
    return { definition: columns.map(({ text }) => text).join(', '), columns }
  },
  constraints: (parts) => ({ definition: parts.join(', ') }),
  macro: (parts) => ({
    definition: parts.map((part) => part.slice(part.indexOf(SEPARATOR) + 1)).join('; '),
  }),
}

function mergeEntries(parts: readonly CatalogEntry[]): CatalogEntry {
  const [first] = parts as readonly [CatalogEntry]
  const sorted = parts.map(({ definition }) => definition).sort()
  return { ...first, ...MERGERS[first.kind]?.(sorted) }
}
