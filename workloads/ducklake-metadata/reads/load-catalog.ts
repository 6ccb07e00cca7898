import type { Comparison } from '../../../src/building-blocks.js'
import { type Catalog, getMetadataRows, pluckNumbers } from '../catalog/catalog.js'
import {
  buildOrderedQuery,
  buildUnorderedQuery,
  type ClientQuery,
  type ClientQueryMaker,
  formatVisibleAtSnapshot,
} from '../read.js'

/** The six queries that a client uses to load a catalog version that it has not cached. */
export function loadCatalog(catalog: Catalog, version: number): readonly ClientQuery[] {
  const feature = 'load-catalog'
  // LIST() collects in any order.
  const lists = (read: ClientQuery, table: string, key: string): ClientQuery => {
    const ids = pluckNumbers(getMetadataRows(catalog, table), key)
    return new Set(ids).size < ids.length ? { ...read, compare: LISTS } : read
  }
  return [
    buildUnorderedQuery(buildLoadSchemasSql(catalog, version), feature),
    lists(
      buildOrderedQuery(buildLoadTablesSql(version), feature),
      'ducklake_inlined_data_tables',
      'table_id',
    ),
    lists(
      buildUnorderedQuery(buildLoadViewsSql(catalog, version), feature),
      'ducklake_view_column_tag',
      'view_id',
    ),
    lists(
      buildUnorderedQuery(buildLoadMacrosSql(version), feature),
      'ducklake_macro_parameters',
      'macro_id',
    ),
    buildOrderedQuery(buildLoadPartitionsSql(version), feature),
    buildOrderedQuery(buildLoadSortKeysSql(version), feature),
  ]
}

const LISTS: Comparison = {
  rows: 'count',
  because: 'LIST without ORDER BY: the order of two or more elements is not determined',
}

export const loadCatalogAt: ClientQueryMaker = (catalog, { target, value }) => {
  const version = target % 2 === 0 ? catalog.snapshotId : value % (catalog.snapshotId + 1)
  const reads = loadCatalog(catalog, version)
  if (version === catalog.snapshotId) return reads
  return reads.map((read) => ({ ...read, features: ['load-catalog', 'load-old-catalog'] }))
}

function buildLoadSchemasSql({ spec }: Catalog, version: number): string {
  const parent = spec === '1.0' ? '' : ', parent_schema_id'
  return `
SELECT schema_id, schema_uuid::VARCHAR AS ge_uuid, schema_name, path, path_is_relative${parent}
FROM {M}.ducklake_schema
WHERE ${formatVisibleAtSnapshot(version)}
`
}

function buildTagsSubquery(version: number, object: string): string {
  return `(
		SELECT LIST({'key': key, 'value': value})
		FROM {M}.ducklake_tag tag
		WHERE object_id=${object} AND
		      ${formatVisibleAtSnapshot(version, 'tag.')}
	) AS tag`
}

function buildLoadTablesSql(version: number): string {
  return `
SELECT schema_id, tbl.table_id, table_uuid::VARCHAR AS ge_uuid, table_name,
	${buildTagsSubquery(version, 'table_id')},
	(
		SELECT LIST({'name': table_name, 'schema_version': schema_version})
		FROM {M}.ducklake_inlined_data_tables inlined_data_tables
		WHERE inlined_data_tables.table_id = tbl.table_id
	) AS inlined_data_tables,
	path, path_is_relative,
	col.column_id, column_name, column_type, initial_default, default_value, nulls_allowed, parent_column,
	(
		SELECT LIST({'key': key, 'value': value})
		FROM {M}.ducklake_column_tag col_tag
		WHERE col_tag.table_id=tbl.table_id AND col_tag.column_id=col.column_id AND
		      ${formatVisibleAtSnapshot(version, 'col_tag.')}
	) AS column_tags, default_value_type
FROM {M}.ducklake_table tbl
LEFT JOIN {M}.ducklake_column col USING (table_id)
WHERE ${formatVisibleAtSnapshot(version, 'tbl.')}
  AND ((${formatVisibleAtSnapshot(version, 'col.')}) OR column_id IS NULL)
ORDER BY table_id, parent_column NULLS FIRST, column_order
`
}

function buildLoadViewsSql({ spec }: Catalog, version: number): string {
  const ofColumns = spec === '1.0' ? '' : `,\n	${buildViewColumnTagsSubquery(version)}`
  return `
SELECT view_id, view_uuid, schema_id, view_name, dialect, sql, column_aliases,
	${buildTagsSubquery(version, 'view_id')}${ofColumns}
FROM {M}.ducklake_view view
WHERE ${version} >= begin_snapshot AND (${version} < view.end_snapshot OR view.end_snapshot IS NULL)
`
}

function buildViewColumnTagsSubquery(version: number): string {
  return `(
		SELECT LIST({'column_name': column_name, 'key': key, 'value': value})
		FROM {M}.ducklake_view_column_tag vct
		WHERE vct.view_id=view.view_id AND
		      ${formatVisibleAtSnapshot(version, 'vct.')}
	) AS view_column_tags`
}

function buildLoadMacrosSql(version: number): string {
  return `
SELECT schema_id, ducklake_macro.macro_id, macro_name, (
		SELECT LIST({'dialect': dialect, 'sql': sql, 'type': type, 'params':
		(
		SELECT LIST({'parameter_name': parameter_name, 'parameter_type': parameter_type, \
'default_value': default_value, 'default_value_type': default_value_type})
		FROM {M}.ducklake_macro_parameters
		WHERE ducklake_macro_impl.macro_id = ducklake_macro_parameters.macro_id
		AND ducklake_macro_impl.impl_id = ducklake_macro_parameters.impl_id
		)
	})
		FROM {M}.ducklake_macro_impl
		WHERE ducklake_macro.macro_id = ducklake_macro_impl.macro_id
	) AS impl
FROM {M}.ducklake_macro
WHERE ${formatVisibleAtSnapshot(version, 'ducklake_macro.')}
`
}

function buildLoadPartitionsSql(version: number): string {
  return `
SELECT partition_id, part.table_id, partition_key_index, column_id, transform
FROM {M}.ducklake_partition_info part
JOIN {M}.ducklake_partition_column part_col USING (partition_id)
WHERE ${formatVisibleAtSnapshot(version, 'part.')}
ORDER BY part.table_id, partition_id, partition_key_index
`
}

function buildLoadSortKeysSql(version: number): string {
  return `
SELECT sort.sort_id, sort.table_id, sort_expr.sort_key_index, sort_expr.expression, \
sort_expr.dialect, sort_expr.sort_direction, sort_expr.null_order
FROM {M}.ducklake_sort_info sort
JOIN {M}.ducklake_sort_expression sort_expr USING (sort_id)
WHERE ${formatVisibleAtSnapshot(version, 'sort.')}
ORDER BY sort.table_id, sort.sort_id, sort_expr.sort_key_index
`
}
