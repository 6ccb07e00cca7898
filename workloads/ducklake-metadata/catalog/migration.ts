import { type ColumnSpec, createText, listTableSpecs, TABLES, type TableSpecs } from './tables.js'

const SINCE_0_4 = [
  ...['file_variant_stats', 'macro', 'macro_impl', 'macro_parameters', 'sort_info'],
  ...['sort_expression', 'data_file.mapping_id', 'data_file.partial_max'],
  ...['delete_file.partial_max', 'column.default_value_type', 'column.default_value_dialect'],
  'schema_versions.table_id',
]

const SINCE_0_2 = [
  ...SINCE_0_4,
  ...['column_mapping', 'name_mapping', 'schema_versions', 'metadata.scope', 'metadata.scope_id'],
  ...['snapshot_changes.author', 'snapshot_changes.commit_message'],
  ...['snapshot_changes.commit_extra_info', 'schema.path', 'schema.path_is_relative'],
  ...['table.path', 'table.path_is_relative'],
  ...['file_column_stats.extra_stats', 'table_column_stats.extra_stats'],
]

function deriveOlderTableSpecs(later: readonly string[], more: readonly ColumnSpec[]): TableSpecs {
  const isThere = (name: string) => !later.includes(name.replace('ducklake_', ''))
  return listTableSpecs('1.0')
    .filter(([table]) => isThere(table))
    .map(([table, columns]) => {
      const kept = columns.filter(([name]) => isThere(`${table}.${name}`))
      return [table, table === 'ducklake_data_file' ? [...kept, ...more] : kept]
    })
}

/** A column that 0.1 has and 1.0 does not: the snapshots of a merged file, as text. */
const GONE: ColumnSpec = ['partial_file_info', 'VARCHAR']

/** The name of the table of file statistics in 0.1. */
const OLD_STATISTICS = 'ducklake_file_column_statistics'

/** The metadata tables of a lake of version 0.1. */
export function listV01TableSpecs(): TableSpecs {
  return deriveOlderTableSpecs(SINCE_0_2, [GONE]).map(([table, columns]) => [
    table === 'ducklake_file_column_stats' ? OLD_STATISTICS : table,
    columns,
  ])
}

/** The metadata tables of a lake of version 0.3. */
export function listV03TableSpecs(): TableSpecs {
  return deriveOlderTableSpecs(SINCE_0_4, [GONE, ['mapping_id', 'BIGINT']])
}

function buildVersionUpdateSql(number: string): string {
  return `UPDATE {M}.ducklake_metadata SET value = '${number}' WHERE key = 'version';`
}

function addColumns(table: string, columns: readonly string[]): string {
  return columns.map((column) => `ALTER TABLE {M}.${table} ADD COLUMN ${column};\n`).join('')
}

function buildCreateTablesSql(...tables: readonly string[]): string {
  return tables.map((table) => `${createText([table, TABLES['1.0'].get(table) ?? []])};\n`).join('')
}

const TO_0_2 = `
${addColumns('ducklake_schema', ["path VARCHAR DEFAULT ''", 'path_is_relative BOOLEAN DEFAULT TRUE'])}\
${addColumns('ducklake_table', ["path VARCHAR DEFAULT ''", 'path_is_relative BOOLEAN DEFAULT TRUE'])}\
${addColumns('ducklake_metadata', ['scope VARCHAR', 'scope_id BIGINT'])}\
${addColumns('ducklake_data_file', ['mapping_id BIGINT'])}\
${buildCreateTablesSql('ducklake_column_mapping')}\
CREATE TABLE {M}.ducklake_name_mapping(mapping_id BIGINT, column_id BIGINT, source_name VARCHAR, \
target_field_id BIGINT, parent_column BIGINT);
UPDATE {M}.ducklake_partition_column SET column_id = (SELECT LIST(column_id ORDER BY column_order) \
FROM {M}.ducklake_column WHERE table_id = ducklake_partition_column.table_id AND parent_column IS NULL \
AND end_snapshot IS NULL)[ducklake_partition_column.column_id + 1];
${buildVersionUpdateSql('0.2')}`

const CHANGES_COLUMNS = ['author', 'commit_message', 'commit_extra_info'].map(
  (name) => `${name} VARCHAR DEFAULT NULL`,
)

const TO_0_3 = `
${addColumns('ducklake_name_mapping', ['is_partition BOOLEAN DEFAULT false'])}\
${addColumns('ducklake_snapshot_changes', CHANGES_COLUMNS)}\
${buildVersionUpdateSql('0.3')}
CREATE TABLE {M}.ducklake_schema_versions(begin_snapshot BIGINT, schema_version BIGINT);
INSERT INTO {M}.ducklake_schema_versions SELECT * FROM (SELECT MIN(snapshot_id), schema_version \
FROM {M}.ducklake_snapshot GROUP BY schema_version ORDER BY schema_version) t;
ALTER TABLE {M}.${OLD_STATISTICS} RENAME TO ducklake_file_column_stats;
${addColumns('ducklake_file_column_stats', ['extra_stats VARCHAR DEFAULT NULL'])}\
${addColumns('ducklake_table_column_stats', ['extra_stats VARCHAR DEFAULT NULL'])}`

const MERGED = '__ducklake_partial_max_migration'

const TO_0_4 = `
${buildCreateTablesSql('ducklake_macro', 'ducklake_macro_impl', 'ducklake_macro_parameters')}\
${addColumns('ducklake_column', ["default_value_type VARCHAR DEFAULT 'literal'"])}\
UPDATE {M}.ducklake_column SET default_value_type = 'literal' WHERE default_value_type IS NULL;
${addColumns('ducklake_column', ['default_value_dialect VARCHAR DEFAULT NULL'])}\
${buildCreateTablesSql('ducklake_sort_info', 'ducklake_sort_expression', 'ducklake_file_variant_stats')}\
${addColumns('ducklake_schema_versions', ['table_id BIGINT'])}\
${addColumns('ducklake_data_file', ['partial_max BIGINT'])}\
${addColumns('ducklake_delete_file', ['partial_max BIGINT'])}\
CREATE TEMP TABLE ${MERGED} AS
SELECT data_file_id, TRY_CAST(regexp_extract(partial_file_info, 'partial_max:(\\d+)', 1) AS BIGINT) AS partial_max
FROM {M}.ducklake_data_file
WHERE partial_file_info IS NOT NULL AND partial_file_info LIKE '%partial_max:%';
ALTER TABLE {M}.ducklake_data_file DROP COLUMN partial_file_info;
UPDATE {M}.ducklake_data_file AS df
SET partial_max = m.partial_max
FROM ${MERGED} m
WHERE df.data_file_id = m.data_file_id;
DROP TABLE IF EXISTS ${MERGED};
${buildVersionUpdateSql('0.4')}`

const VERSIONS_BY_TABLE = `
INSERT INTO {M}.ducklake_schema_versions (table_id, begin_snapshot, schema_version)
SELECT t.table_id, sv.begin_snapshot, sv.schema_version
FROM {M}.ducklake_schema_versions sv
JOIN {M}.ducklake_table t
  ON sv.begin_snapshot BETWEEN t.begin_snapshot
                           AND COALESCE(t.end_snapshot, sv.begin_snapshot)
WHERE sv.table_id IS NULL;
`

const GLOBAL_VERSIONS = '\nDELETE FROM {M}.ducklake_schema_versions WHERE table_id IS NULL;\n'

/**
 * The queries that migrate a lake from 0.1 to 1.0 in one transaction. Each may contain several
 * statements.
 */
export const MIGRATIONS: readonly string[] = [
  TO_0_2,
  TO_0_3,
  TO_0_4,
  VERSIONS_BY_TABLE,
  GLOBAL_VERSIONS,
  `\n${buildVersionUpdateSql('1.0')}\n`,
]

/** The queries that migrate a lake from 0.3 to 1.0. */
export const MIGRATIONS_FROM_0_3: readonly string[] = MIGRATIONS.slice(2)
