import {
  type Catalog,
  getMetadataRows,
  type MetadataRow,
  type RowEffect,
} from '../catalog/catalog.js'
import type { Draft } from '../catalog/draft.js'
import { getSystemColumnNames } from '../catalog/inlining.js'
import { createText, listColumnsAddedInV11, listTableSpecs, TABLES } from '../catalog/tables.js'
import type { OperationMaker } from '../operation.js'
import { buildUnorderedQuery, type ClientQuery } from '../read.js'

/**
 * Migrates a lake from 1.0 to 1.1. The real client creates no snapshot for this. The model adds one
 * without changes, to mark what was written before the migration.
 */
export const migrate: OperationMaker = (catalog) => {
  if (catalog.spec !== '1.0') return undefined
  return {
    features: ['migrated-from-1.0'],
    applies: ({ spec }) => spec === '1.0',
    prelude: buildInlinedTableQueries,
    write: (draft) => {
      for (const sql of buildSystemColumnRenames(draft.base)) addMigrationStatement(draft, sql)
      addMigrationStatement(draft, MISSING_VERSIONS)
      addMigrationStatement(draft, FIELD_DEFAULTS)
      addNewTablesAndColumns(draft)
      addMigrationStatement(draft, MISTYPED_BOUNDS, [buildClearedBoundsEffect(draft.base)])
      addMigrationStatement(
        draft,
        "UPDATE {M}.ducklake_metadata SET value = '1.1' WHERE key = 'version'",
        [buildVersionUpdateEffect(draft.base)],
      )
      draft.spec = '1.1'
    },
  }
}

function addMigrationStatement(
  draft: Draft,
  sql: string,
  effects: readonly RowEffect[] = [],
): void {
  draft.statements.push({ section: 'migration', sql, effects })
}

function buildInlinedTableQueries(catalog: Catalog): readonly ClientQuery[] {
  const list = `SELECT i.table_name AS inlined_name, t.table_name AS user_name FROM {M}.ducklake_inlined_data_tables i \
LEFT JOIN {M}.ducklake_table t ON i.table_id = t.table_id AND t.end_snapshot IS NULL`
  const columns = listInlinedTableNames(catalog).map((name) => `SELECT * FROM {M}.${name} LIMIT 0`)
  return [list, ...columns].map((sql) => buildUnorderedQuery(sql))
}

function listInlinedTableNames(catalog: Catalog): readonly string[] {
  return getMetadataRows(catalog, 'ducklake_inlined_data_tables').map((row) =>
    String(row.table_name),
  )
}

/** Renames the system columns of inlined data tables. Inlined delete tables keep their column names. */
function buildSystemColumnRenames(catalog: Catalog): readonly string[] {
  const after = Object.values(getSystemColumnNames('1.1'))
  return listInlinedTableNames(catalog).flatMap((table) =>
    Object.values(getSystemColumnNames('1.0')).map(
      (from, i) => `ALTER TABLE {M}.${table} RENAME COLUMN ${from} TO ${after[i]}`,
    ),
  )
}

/**
 * Backfills the schema version rows of inlined tables. Older clients did not write them, and
 * neither does this workload.
 */
const MISSING_VERSIONS = `INSERT INTO {M}.ducklake_schema_versions (begin_snapshot, schema_version, table_id)
SELECT DISTINCT s.snapshot_id, i.schema_version, i.table_id
FROM (SELECT snapshot_id, schema_version, LAG(snapshot_id) OVER (ORDER BY snapshot_id) AS id_before,
LAG(schema_version) OVER (ORDER BY snapshot_id) AS version_before FROM {M}.ducklake_snapshot) s
JOIN {M}.ducklake_inlined_data_tables i ON i.schema_version > s.version_before AND i.schema_version <= s.schema_version
WHERE s.id_before = s.snapshot_id - 1
AND NOT EXISTS (SELECT 1 FROM {M}.ducklake_schema_versions v WHERE v.table_id = i.table_id AND v.schema_version = i.schema_version)
AND (SELECT COUNT(*) FROM {M}.ducklake_schema_versions v WHERE v.table_id = i.table_id AND v.begin_snapshot <= s.snapshot_id) > 1`

/**
 * Restores the defaults of struct fields, which older clients lost on rename. No field in this
 * workload has a default.
 */
const FIELD_DEFAULTS = `UPDATE {M}.ducklake_column AS renamed
SET initial_default = old.initial_default, default_value = old.default_value
FROM {M}.ducklake_column AS old
WHERE renamed.parent_column IS NOT NULL AND renamed.initial_default IS NULL AND old.initial_default IS NOT NULL
AND old.table_id = renamed.table_id AND old.column_id = renamed.column_id AND old.begin_snapshot < renamed.begin_snapshot`

/**
 * Clears the bounds that older clients may have stored with the wrong type. The specification does
 * not say which those are, so the model takes every column whose type has changed.
 */
const MISTYPED_BOUNDS = `UPDATE {M}.ducklake_table_column_stats AS stats SET min_value = NULL, max_value = NULL
WHERE (SELECT COUNT(DISTINCT c.column_type) FROM {M}.ducklake_column c
WHERE c.table_id = stats.table_id AND c.column_id = stats.column_id) > 1`

function buildClearedBoundsEffect(catalog: Catalog): RowEffect {
  const table = 'ducklake_table_column_stats'
  const pairs = getMetadataRows(catalog, table)
    .filter((row) => hasChangedType(catalog, row))
    .map((row) => [row, { ...row, min_value: null, max_value: null }] as const)
  return { kind: 'update', table, pairs }
}

function hasChangedType(catalog: Catalog, { table_id, column_id }: MetadataRow): boolean {
  const versions = getMetadataRows(catalog, 'ducklake_column').filter(
    (row) => row.table_id === table_id && row.column_id === column_id,
  )
  return new Set(versions.map((row) => row.column_type)).size > 1
}

function addNewTablesAndColumns(draft: Draft): void {
  for (const [table, columns] of listTableSpecs('1.1')) {
    for (const [name, type] of listColumnsAddedInV11(table))
      addMigrationStatement(draft, `ALTER TABLE {M}.${table} ADD COLUMN ${name} ${type}`)
    if (!TABLES['1.0'].has(table))
      addMigrationStatement(draft, createText([table, columns]), [{ kind: 'create', table }])
  }
}

function buildVersionUpdateEffect(catalog: Catalog): RowEffect {
  const table = 'ducklake_metadata'
  const pairs = getMetadataRows(catalog, table)
    .filter((row) => row.key === 'version')
    .map((row) => [row, { ...row, value: '1.1' }] as const)
  return { kind: 'update', table, pairs }
}
