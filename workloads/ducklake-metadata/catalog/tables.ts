import type { DuckLakeVersion } from '../../../src/building-blocks.js'
import type { MetadataRow } from './catalog.js'
import type { MetadataValue } from './value.js'

/** A column as the client declares it. The constraint is part of the type. */
export type ColumnSpec = readonly [name: string, declaration: string]

/** The metadata tables of a lake with their columns, in the client's order. */
export type TableSpecs = readonly (readonly [table: string, columns: readonly ColumnSpec[]])[]

/** Parses table declarations of the form `name(column TYPE, ...)`. */
function parseTableSpecs(declared: string): TableSpecs {
  return [...declared.matchAll(/(\w+)\(([^)]+)\)/g)].map(([, table = '', columns = '']) => [
    table,
    columns.split(/,\s+/).map((column): ColumnSpec => {
      const [name = '', ...declaration] = column.split(' ')
      return [name, declaration.join(' ')]
    }),
  ])
}

/** Specification 1.0. The client's INSERTs name no columns, so they rely on this order. */
const TABLES_OF_1_0 = parseTableSpecs(`
ducklake_metadata(key VARCHAR NOT NULL, value VARCHAR NOT NULL, scope VARCHAR, scope_id BIGINT)
ducklake_snapshot(snapshot_id BIGINT PRIMARY KEY, snapshot_time TIMESTAMPTZ,
  schema_version BIGINT, next_catalog_id BIGINT, next_file_id BIGINT)
ducklake_snapshot_changes(snapshot_id BIGINT PRIMARY KEY, changes_made VARCHAR, author VARCHAR,
  commit_message VARCHAR, commit_extra_info VARCHAR)
ducklake_schema(schema_id BIGINT PRIMARY KEY, schema_uuid UUID, begin_snapshot BIGINT,
  end_snapshot BIGINT, schema_name VARCHAR, path VARCHAR, path_is_relative BOOLEAN)
ducklake_table(table_id BIGINT, table_uuid UUID, begin_snapshot BIGINT, end_snapshot BIGINT,
  schema_id BIGINT, table_name VARCHAR, path VARCHAR, path_is_relative BOOLEAN)
ducklake_view(view_id BIGINT, view_uuid UUID, begin_snapshot BIGINT, end_snapshot BIGINT,
  schema_id BIGINT, view_name VARCHAR, dialect VARCHAR, sql VARCHAR, column_aliases VARCHAR)
ducklake_tag(object_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT, key VARCHAR,
  value VARCHAR)
ducklake_column_tag(table_id BIGINT, column_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT,
  key VARCHAR, value VARCHAR)
ducklake_data_file(data_file_id BIGINT PRIMARY KEY, table_id BIGINT, begin_snapshot BIGINT,
  end_snapshot BIGINT, file_order BIGINT, path VARCHAR, path_is_relative BOOLEAN,
  file_format VARCHAR, record_count BIGINT, file_size_bytes BIGINT, footer_size BIGINT,
  row_id_start BIGINT, partition_id BIGINT, encryption_key VARCHAR, mapping_id BIGINT,
  partial_max BIGINT)
ducklake_file_column_stats(data_file_id BIGINT, table_id BIGINT, column_id BIGINT,
  column_size_bytes BIGINT, value_count BIGINT, null_count BIGINT, min_value VARCHAR,
  max_value VARCHAR, contains_nan BOOLEAN, extra_stats VARCHAR)
ducklake_file_variant_stats(data_file_id BIGINT, table_id BIGINT, column_id BIGINT,
  variant_path VARCHAR, shredded_type VARCHAR, column_size_bytes BIGINT, value_count BIGINT,
  null_count BIGINT, min_value VARCHAR, max_value VARCHAR, contains_nan BOOLEAN,
  extra_stats VARCHAR)
ducklake_delete_file(delete_file_id BIGINT PRIMARY KEY, table_id BIGINT, begin_snapshot BIGINT,
  end_snapshot BIGINT, data_file_id BIGINT, path VARCHAR, path_is_relative BOOLEAN,
  format VARCHAR, delete_count BIGINT, file_size_bytes BIGINT, footer_size BIGINT,
  encryption_key VARCHAR, partial_max BIGINT)
ducklake_column(column_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT, table_id BIGINT,
  column_order BIGINT, column_name VARCHAR, column_type VARCHAR, initial_default VARCHAR,
  default_value VARCHAR, nulls_allowed BOOLEAN, parent_column BIGINT, default_value_type VARCHAR,
  default_value_dialect VARCHAR)
ducklake_table_stats(table_id BIGINT, record_count BIGINT, next_row_id BIGINT,
  file_size_bytes BIGINT)
ducklake_table_column_stats(table_id BIGINT, column_id BIGINT, contains_null BOOLEAN,
  contains_nan BOOLEAN, min_value VARCHAR, max_value VARCHAR, extra_stats VARCHAR)
ducklake_partition_info(partition_id BIGINT, table_id BIGINT, begin_snapshot BIGINT,
  end_snapshot BIGINT)
ducklake_partition_column(partition_id BIGINT, table_id BIGINT, partition_key_index BIGINT,
  column_id BIGINT, transform VARCHAR)
ducklake_file_partition_value(data_file_id BIGINT, table_id BIGINT, partition_key_index BIGINT,
  partition_value VARCHAR)
ducklake_files_scheduled_for_deletion(data_file_id BIGINT, path VARCHAR, path_is_relative BOOLEAN,
  schedule_start TIMESTAMPTZ)
ducklake_inlined_data_tables(table_id BIGINT, table_name VARCHAR, schema_version BIGINT)
ducklake_column_mapping(mapping_id BIGINT, table_id BIGINT, type VARCHAR)
ducklake_name_mapping(mapping_id BIGINT, column_id BIGINT, source_name VARCHAR,
  target_field_id BIGINT, parent_column BIGINT, is_partition BOOLEAN)
ducklake_schema_versions(begin_snapshot BIGINT, schema_version BIGINT, table_id BIGINT)
ducklake_macro(schema_id BIGINT, macro_id BIGINT, macro_name VARCHAR, begin_snapshot BIGINT,
  end_snapshot BIGINT)
ducklake_macro_impl(macro_id BIGINT, impl_id BIGINT, dialect VARCHAR, sql VARCHAR, type VARCHAR)
ducklake_macro_parameters(macro_id BIGINT, impl_id BIGINT, column_id BIGINT,
  parameter_name VARCHAR, parameter_type VARCHAR, default_value VARCHAR,
  default_value_type VARCHAR)
ducklake_sort_info(sort_id BIGINT, table_id BIGINT, begin_snapshot BIGINT, end_snapshot BIGINT)
ducklake_sort_expression(sort_id BIGINT, table_id BIGINT, sort_key_index BIGINT,
  expression VARCHAR, dialect VARCHAR, sort_direction VARCHAR, null_order VARCHAR)
`)

const ADDED_IN_1_1 = new Map(
  parseTableSpecs(`
ducklake_schema(parent_schema_id BIGINT)
ducklake_data_file(row_group_count BIGINT)
ducklake_file_column_stats(min_is_exact BOOLEAN, max_is_exact BOOLEAN)
ducklake_delete_file(row_group_count BIGINT)
ducklake_table_column_stats(min_is_exact BOOLEAN, max_is_exact BOOLEAN)
`),
)

export const TABLES: Readonly<Record<DuckLakeVersion, ReadonlyMap<string, readonly ColumnSpec[]>>> =
  {
    '1.0': new Map(TABLES_OF_1_0),
    '1.1': new Map([
      ...TABLES_OF_1_0.map(
        ([table, columns]) => [table, [...columns, ...listColumnsAddedInV11(table)]] as const,
      ),
      ...parseTableSpecs(`ducklake_view_column_tag(view_id BIGINT, column_name VARCHAR,
        begin_snapshot BIGINT, end_snapshot BIGINT, key VARCHAR, value VARCHAR)`),
    ]),
  }

export function listTableSpecs(spec: DuckLakeVersion): TableSpecs {
  return [...TABLES[spec]]
}

export function listColumnsAddedInV11(table: string): readonly ColumnSpec[] {
  return ADDED_IN_1_1.get(table) ?? []
}

/** `CREATE TABLE {M}.table(column TYPE, ...)` */
export function createText([table, columns]: TableSpecs[number]): string {
  const declared = columns.map((column) => column.join(' '))
  return `CREATE TABLE {M}.${table}(${declared.join(', ')})`
}

/** The value that the client writes for a column that `row` omits. */
export function getOmittedColumnValue(column: string, row: MetadataRow): MetadataValue {
  if (column === 'row_group_count') return 1
  // `*_is_exact` is true if the bound is an actual, untruncated value, and NULL if the bound is unknown.
  const [, bound] = /^(min|max)_is_exact$/.exec(column) ?? []
  return bound !== undefined && typeof row[`${bound}_value`] === 'string' ? true : null
}

/** The columns that a client selects from the table and column statistics. */
export function formatStatsSelectList(spec: DuckLakeVersion): string {
  const exact =
    spec === '1.0' ? [] : listColumnsAddedInV11('ducklake_table_column_stats').map(([name]) => name)
  return [...STATISTICS, ...exact].join(', ')
}

const STATISTICS = [
  ...['table_id', 'column_id', 'record_count', 'next_row_id', 'file_size_bytes'],
  ...['contains_null', 'contains_nan', 'min_value', 'max_value', 'extra_stats'],
]
