import { type Statement, statement } from '../../src/building-blocks.js'
import { LAKE } from './state.js'

/** The schema of the catalog's own tables on either side. The quotes make it one name for a parser. */
const METADATA = `"__ducklake_metadata_${LAKE}".\${schema}`

function buildUnorderedRead(sql: string, because: string): Statement {
  return statement(sql, { compare: { rows: 'bag', because } })
}

function buildOrderedRead(sql: string, because: string): Statement {
  return statement(sql, { compare: { rows: 'ordered', because } })
}

/** The time of a snapshot is left out, because it differs between the sides. */
const SNAPSHOTS = buildOrderedRead(
  `SELECT snapshot_id, schema_version, changes, author, commit_message, commit_extra_info
FROM ${LAKE}.snapshots() ORDER BY snapshot_id`,
  'ordered by the snapshot, without its time',
)

/** UUIDs and file sizes are left out, because they differ between the sides. */
const TABLE_INFO = buildUnorderedRead(
  `SELECT table_name, schema_id, table_id, file_count, delete_file_count FROM ${LAKE}.table_info()`,
  'no order was asked for; UUIDs and sizes of files are left out',
)

/** Without times, UUIDs, paths and sizes, which differ between the sides, and ids of delete files, which have no order. */
const CATALOG: Readonly<Record<string, string>> = {
  ducklake_snapshot: 'snapshot_id, schema_version, next_catalog_id, next_file_id',
  ducklake_snapshot_changes: 'snapshot_id, changes_made, author, commit_message, commit_extra_info',
  ducklake_table: 'table_id, begin_snapshot, end_snapshot, schema_id, table_name',
  ducklake_column:
    'column_id, begin_snapshot, end_snapshot, table_id, column_order, column_name, column_type, initial_default, default_value, nulls_allowed, parent_column',
  ducklake_data_file:
    'data_file_id, table_id, begin_snapshot, end_snapshot, record_count, row_id_start, partition_id, mapping_id, partial_max',
  ducklake_delete_file:
    'table_id, begin_snapshot, end_snapshot, data_file_id, delete_count, partial_max',
  ducklake_table_stats: 'table_id, record_count, next_row_id',
  ducklake_table_column_stats:
    'table_id, column_id, contains_null, contains_nan, min_value, max_value',
  ducklake_file_column_stats:
    'data_file_id, table_id, column_id, value_count, null_count, min_value, max_value, contains_nan',
  ducklake_schema_versions: 'begin_snapshot, schema_version, table_id',
  ducklake_inlined_data_tables: 'table_id, table_name, schema_version',
  ducklake_partition_info: 'partition_id, table_id, begin_snapshot, end_snapshot',
  ducklake_tag: 'object_id, begin_snapshot, end_snapshot, key, value',
  ducklake_column_tag: 'table_id, column_id, begin_snapshot, end_snapshot, key, value',
}

/** A transaction has one time, so a file that it replaces is scheduled for deletion at the time of its snapshot. */
const REPLACED_FILES = buildOrderedRead(
  `SELECT count(*) AS files, count(snapshot_id) AS files_of_snapshots
FROM ${METADATA}.ducklake_files_scheduled_for_deletion LEFT JOIN ${METADATA}.ducklake_snapshot ON snapshot_time = schedule_start`,
  'one row',
)

/** Queries on the catalog itself. They are compared with the reference, not with the model. */
export const CATALOG_READS: readonly Statement[] = [
  SNAPSHOTS,
  TABLE_INFO,
  REPLACED_FILES,
  buildUnorderedRead(
    `SELECT option_name, value, scope, scope_entry FROM ${LAKE}.options() WHERE option_name <> 'data_path'`,
    'no ORDER BY',
  ),
  ...Object.entries(CATALOG).map(([table, columns]) =>
    buildUnorderedRead(`SELECT ${columns} FROM ${METADATA}.${table}`, 'no ORDER BY'),
  ),
]
