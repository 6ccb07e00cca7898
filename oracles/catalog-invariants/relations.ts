import type { DuckLakeVersion } from '../../src/building-blocks.js'

/** A subquery that several invariants share, so that one statement computes it once. */
interface SharedSubquery {
  readonly name: string
  readonly columns: string
  readonly sql: string
}

/** Written with a cast, because DuckDB and PostgreSQL give an untyped NULL or 0 different types. */
const ZERO = 'CAST(0 AS BIGINT)'
const NOTHING = "CAST('' AS VARCHAR)"

/** `SELECT kind, id, part, key, begin, end FROM table`, for a table whose rows are versions. */
function buildRowVersionsQuery(
  kind: string,
  table: string,
  of: { id: string; part?: string; key?: string },
) {
  const { id, part = ZERO, key = NOTHING } = of
  return `SELECT '${kind}', ${id}, ${part}, ${key}, begin_snapshot, end_snapshot FROM {M}ducklake_${table}`
}

/** Returns the shared subqueries for a specification version, ordered so that each uses only earlier ones. */
export function listSharedSubqueries(spec: DuckLakeVersion): readonly SharedSubquery[] {
  return RELATIONS.map(({ since1_1, ...relation }) =>
    since1_1 && spec !== '1.0' ? { ...relation, sql: since1_1(relation.sql) } : relation,
  )
}

interface SpecifiedRelation extends SharedSubquery {
  /** Adapts the query to the additions in specification 1.1. */
  readonly since1_1?: (sql: string) => string
}

const RELATIONS: readonly SpecifiedRelation[] = [
  {
    name: 'ge_newest',
    columns: 'snapshot_id, schema_version, next_catalog_id, next_file_id',
    sql: `SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM {M}ducklake_snapshot
WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM {M}ducklake_snapshot)`,
  },
  {
    name: 'ge_steps',
    columns:
      'snapshot_id, schema_version, next_catalog_id, next_file_id, v0, c0, f0, is_late, kinds',
    sql: `SELECT s.snapshot_id, s.schema_version, s.next_catalog_id, s.next_file_id,
LAG(s.schema_version) OVER (ORDER BY s.snapshot_id), LAG(s.next_catalog_id) OVER (ORDER BY s.snapshot_id),
LAG(s.next_file_id) OVER (ORDER BY s.snapshot_id),
s.snapshot_time < LAG(s.snapshot_time) OVER (ORDER BY s.snapshot_id),
concat(',', regexp_replace(c.changes_made, '"([^"]|"")*"', 'q', 'g'))
FROM {M}ducklake_snapshot s LEFT JOIN {M}ducklake_snapshot_changes c ON c.snapshot_id = s.snapshot_id`,
  },
  {
    name: 'ge_versions',
    columns: 'kind, id, part, key, b, e',
    sql: [
      buildRowVersionsQuery('schema', 'schema', { id: 'schema_id' }),
      buildRowVersionsQuery('table', 'table', { id: 'table_id' }),
      buildRowVersionsQuery('view', 'view', { id: 'view_id' }),
      buildRowVersionsQuery('macro', 'macro', { id: 'macro_id' }),
      buildRowVersionsQuery('column', 'column', { id: 'table_id', part: 'column_id' }),
      buildRowVersionsQuery('tag', 'tag', { id: 'object_id', key: 'key' }),
      buildRowVersionsQuery('column tag', 'column_tag', {
        id: 'table_id',
        part: 'column_id',
        key: 'key',
      }),
      buildRowVersionsQuery('partitioning of table', 'partition_info', { id: 'table_id' }),
      buildRowVersionsQuery('sorting of table', 'sort_info', { id: 'table_id' }),
      buildRowVersionsQuery('data file', 'data_file', { id: 'data_file_id' }),
      buildRowVersionsQuery('delete file of data file', 'delete_file', { id: 'data_file_id' }),
    ].join('\nUNION ALL '),
    since1_1: (sql) => `${sql}\nUNION ALL ${VIEW_COLUMN_TAGS}`,
  },
  {
    name: 'ge_objects',
    columns: 'kind, id, b',
    sql: [
      ['schema', 'schema', 'schema_id'],
      ['table', 'table', 'table_id'],
      ['view', 'view', 'view_id'],
      ['macro', 'macro', 'macro_id'],
      ['partitioning', 'partition_info', 'partition_id'],
      ['sorting', 'sort_info', 'sort_id'],
    ]
      .map(
        ([kind, table, id]) =>
          `SELECT '${kind}', ${id}, MIN(begin_snapshot) FROM {M}ducklake_${table} GROUP BY ${id}`,
      )
      .join('\nUNION ALL '),
  },
  {
    name: 'ge_files',
    columns: 'kind, id, b',
    sql: `SELECT 'data file', data_file_id, begin_snapshot FROM {M}ducklake_data_file
UNION ALL SELECT 'delete file', delete_file_id, begin_snapshot FROM {M}ducklake_delete_file
UNION ALL SELECT 'mapping', mapping_id, CAST(NULL AS BIGINT) FROM {M}ducklake_column_mapping`,
  },
  {
    name: 'ge_lives',
    columns: 'table_id, b, e',
    sql: `SELECT table_id, MIN(begin_snapshot),
CASE WHEN COUNT(*) > COUNT(end_snapshot) THEN NULL ELSE MAX(end_snapshot) END
FROM {M}ducklake_table GROUP BY table_id`,
  },
  {
    name: 'ge_names',
    columns: 'space, holder, part, name, b, e',
    sql: `SELECT 'schema', ${ZERO}, ${ZERO}, lower(schema_name), begin_snapshot, end_snapshot FROM {M}ducklake_schema
UNION ALL SELECT 'table or view', schema_id, ${ZERO}, lower(table_name), begin_snapshot, end_snapshot FROM {M}ducklake_table
UNION ALL SELECT 'table or view', schema_id, ${ZERO}, lower(view_name), begin_snapshot, end_snapshot FROM {M}ducklake_view
UNION ALL SELECT 'column', table_id, COALESCE(parent_column, -1), lower(column_name), begin_snapshot, end_snapshot
FROM {M}ducklake_column
UNION ALL SELECT concat(i.type, ' macro'), m.schema_id, ${ZERO}, lower(m.macro_name), m.begin_snapshot, m.end_snapshot
FROM {M}ducklake_macro m JOIN (SELECT macro_id, MIN(type) AS type FROM {M}ducklake_macro_impl GROUP BY macro_id) i
ON i.macro_id = m.macro_id`,
    // Schemas with different parents may have the same name.
    since1_1: (sql) => sql.replace(`'schema', ${ZERO}`, "'schema', COALESCE(parent_schema_id, -1)"),
  },
]

const VIEW_COLUMN_TAGS = buildRowVersionsQuery('view column tag', 'view_column_tag', {
  id: 'view_id',
  key: "concat(column_name, ' ', key)",
})

/** Builds the WITH clause for the relations that a query uses. Empty if it uses none. */
export function buildWithClause(text: string, spec: DuckLakeVersion): string {
  const used = listSharedSubqueries(spec).filter(({ name }) =>
    new RegExp(`\\b${name}\\b`).test(text),
  )
  if (used.length === 0) return ''
  return `WITH ${used.map(({ name, columns, sql }) => `${name}(${columns}) AS (${sql})`).join(',\n')}\n`
}
