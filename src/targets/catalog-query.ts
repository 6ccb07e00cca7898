import type { Row } from '../core/outcome.js'
import { quoteString } from '../sql/identifiers.js'
import type { StoredColumn } from './row-text.js'

/** A catalog object, with its whole definition as one string. */
export interface CatalogEntry {
  readonly kind: string
  readonly database: string
  readonly schema: string
  readonly name: string
  readonly definition: string
  /** Set only for the `columns` entry of a table. */
  readonly columns?: readonly StoredColumn[]
}

/** Separates the fields of a definition that is assembled on the client. */
const SEPARATOR = '\u001f'

const COMMENT = "'comment=' || comment::VARCHAR"

/** A SQL condition that selects the catalog rows of a scope's schemas and databases. */
function buildScopeCondition(schema: string): string {
  const prefix = quoteString(`${schema}_`)
  return `(schema_name = ${quoteString(schema)} OR starts_with(schema_name, ${prefix}) OR starts_with(database_name, ${prefix}))`
}

/**
 * Builds one query over DuckDB's catalog functions that lists every object in a scope: kind,
 * database, schema, name and definition. It omits OIDs, paths, estimates, and the DEFAULT NULL that
 * DuckLake gives every column. Views are listed by their SQL text, because their columns are bound
 * lazily. A table gets one row per column and constraint: joining those on the client takes a third
 * of the time that DuckDB needs to plan the aggregation.
 */
export function buildCatalogQuery(schema: string, isAfterFault = false): string {
  const where = `WHERE ${buildScopeCondition(schema)}`
  // DuckDB persists only a sequence's next value, which becomes its start value when it is reloaded.
  const [start, value] = isAfterFault
    ? ['', "'next ' || regexp_extract(sql, '.* START (-?[0-9]+)', 1)"]
    : ['start_value, ', "coalesce(last_value::VARCHAR, 'unused')"]
  return `SELECT 'database', database_name, '', database_name, 'readonly=' || readonly::VARCHAR
FROM duckdb_databases() WHERE starts_with(database_name, ${quoteString(`${schema}_`)})
UNION ALL
SELECT 'schema', database_name, schema_name, schema_name, coalesce(comment::VARCHAR, '')
FROM duckdb_schemas() ${where} AND NOT internal
UNION ALL
SELECT 'table', database_name, schema_name, table_name,
  concat_ws(' ', 'temporary=' || temporary::VARCHAR, ${COMMENT})
FROM duckdb_tables() ${where} AND NOT internal
UNION ALL
SELECT 'columns', database_name, schema_name, table_name,
  concat_ws(chr(31), lpad(column_index::VARCHAR, 9, '0'), column_name, data_type, concat_ws(' ',
    CASE WHEN is_nullable THEN 'NULL' ELSE 'NOT NULL' END,
    'DEFAULT ' || nullif(column_default, 'NULL'), 'COMMENT ' || comment::VARCHAR))
FROM duckdb_columns() ${where} AND NOT internal
UNION ALL
SELECT 'constraints', database_name, schema_name, table_name,
  concat_ws(' ', constraint_type, constraint_column_names::VARCHAR, constraint_text,
    referenced_table, referenced_column_names::VARCHAR)
FROM duckdb_constraints() ${where}
UNION ALL
SELECT 'view', database_name, schema_name, view_name, concat_ws(' ', sql, ${COMMENT})
FROM duckdb_views() ${where} AND NOT internal
UNION ALL
SELECT 'index', database_name, schema_name, index_name,
  concat_ws(' ', 'unique=' || is_unique::VARCHAR, table_name, expressions::VARCHAR, sql, ${COMMENT})
FROM duckdb_indexes() ${where}
UNION ALL
SELECT 'sequence', database_name, schema_name, sequence_name,
  concat_ws(' ', ${start}min_value, max_value, increment_by, cycle::VARCHAR, ${COMMENT})
FROM duckdb_sequences() ${where}
UNION ALL
SELECT 'sequence value', database_name, schema_name, sequence_name, ${value}
FROM duckdb_sequences() ${where}
UNION ALL
SELECT 'type', database_name, schema_name, type_name, concat_ws(' ', logical_type, labels::VARCHAR, ${COMMENT})
FROM duckdb_types() ${where} AND NOT internal`
}

/**
 * duckdb_functions() is slower than the rest of the catalog, so macros are read only if the case
 * may have created one.
 */
export function buildMacroQuery(schema: string): string {
  return `
UNION ALL
SELECT 'macro', database_name, schema_name, function_name,
  concat(parameters::VARCHAR, chr(31), concat_ws(' ', function_type, parameters::VARCHAR, macro_definition, ${COMMENT}))
FROM duckdb_functions() WHERE ${buildScopeCondition(schema)}
  AND NOT internal AND function_type IN ('macro', 'table_macro')`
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
