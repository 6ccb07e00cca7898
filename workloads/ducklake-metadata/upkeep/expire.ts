import {
  applyCatalogChanges,
  buildDeleteByIds,
  type Catalog,
  type Change,
  filterRowsByIds,
  getMetadataRows,
  type MetadataRow,
  pluckNumbers,
} from '../catalog/catalog.js'
import { getInlinedDeleteTableName } from '../catalog/inlining.js'
import { formatSnapshotTime, formatValuesTuple } from '../catalog/value.js'
import { buildScheduledDeletionRow } from '../operation.js'
import { buildOrderedQuery, buildUnorderedQuery, type ClientQuery } from '../read.js'
import { buildTransactionScene, type PlanFragment } from '../steps.js'

const TABLE_HOLDERS = [
  ...['table', 'table_stats', 'table_column_stats', 'partition_info', 'partition_column'],
  ...['column', 'column_tag', 'sort_info', 'sort_expression', 'schema_versions'],
  ...['inlined_data_tables', 'column_mapping'],
]

const FILE_HOLDERS = [
  'data_file',
  'file_column_stats',
  'file_partition_value',
  'file_variant_stats',
]

/**
 * Expires old snapshots, never the newest, and deletes everything that no remaining snapshot can
 * see. This creates no snapshot.
 */
export function buildExpireSnapshotsScene(
  base: Catalog,
  session: string,
  value: number,
): PlanFragment | undefined {
  const old = pluckNumbers(getMetadataRows(base, 'ducklake_snapshot'), 'snapshot_id').filter(
    (id) => id !== base.snapshotId,
  )
  const isByTime = value % 4 === 0
  const ids = isByTime ? old : old.slice(value % 3, (value % 3) + 3)
  if (ids.length === 0) return undefined
  // Since 1.1, the changes of expired snapshots are kept, so that an older transaction can still
  // detect its conflicts.
  const tables = base.spec === '1.0' ? ['snapshot', 'snapshot_changes'] : ['snapshot']
  const removed = tables.map((name) =>
    buildDeleteByIds(base, `ducklake_${name}`, ['snapshot_id', ids]),
  )
  const thinned = applyCatalogChanges(base, removed)
  const dead = findExpiredObjects(thinned)
  const condition = isByTime
    ? `snapshot_time < '${formatSnapshotTime(base.snapshotId)}'`
    : `snapshot_id IN (${ids})`
  const said = [
    buildOrderedQuery(buildExpiryCandidatesSql(condition)),
    buildUnorderedQuery('SELECT DISTINCT table_id FROM {M}.ducklake_table_stats;'),
    ...removed,
    DEAD_TABLES,
    ...buildDeadFileCleanup(thinned, dead),
    ...buildDeadTableCleanup(thinned, dead.tables),
  ]
  const features = [
    'expire-snapshots',
    ...(isByTime ? ['expire-by-time'] : []),
    ...(dead.tables.length > 0 ? ['expire-table'] : []),
    ...(dead.files.length > 0 ? ['expire-files'] : []),
  ]
  const rest = buildDeadRowDeletes(applyCatalogChanges(base, said))
  return buildTransactionScene(base, session, { said: [...said, ...rest], features })
}

function buildExpiryCandidatesSql(condition: string): string {
  return `
SELECT snapshot_id, snapshot_time, schema_version, next_file_id, changes_made, author, commit_message, commit_extra_info
FROM {M}.ducklake_snapshot
LEFT JOIN {M}.ducklake_snapshot_changes USING (snapshot_id)
WHERE snapshot_id != (SELECT MAX(snapshot_id) FROM {M}.ducklake_snapshot) AND ${condition}
ORDER BY snapshot_id`
}

const COVERED = 'SELECT snapshot_id FROM {M}.ducklake_snapshot WHERE snapshot_id >= begin_snapshot'

const DEAD_TABLES = buildUnorderedQuery(`
SELECT table_id
FROM {M}.ducklake_table t
WHERE end_snapshot IS NOT NULL AND NOT EXISTS (
	${COVERED} AND snapshot_id < end_snapshot
)
AND NOT EXISTS (
	SELECT 1
	FROM {M}.ducklake_table t2
	WHERE t2.table_id = t.table_id AND (t2.end_snapshot IS NULL OR EXISTS (${COVERED} \
AND snapshot_id < t2.end_snapshot))
)`)

interface Dead {
  readonly tables: readonly number[]
  readonly files: readonly MetadataRow[]
  readonly deleteFiles: readonly MetadataRow[]
}

/**
 * Finds the tables and files that no remaining snapshot can see. Delete files expire with their
 * data files.
 */
function findExpiredObjects(catalog: Catalog): Dead {
  const dead = createDeadRowFilter(catalog)
  const versions = getMetadataRows(catalog, 'ducklake_table')
  const alive = new Set(versions.filter((row) => !dead(row)).map((row) => row.table_id))
  const gone = versions.filter((row) => !alive.has(row.table_id))
  const tables = [...new Set(pluckNumbers(gone, 'table_id'))]
  const isDead = (row: MetadataRow) => dead(row) || tables.includes(Number(row.table_id))
  const files = getMetadataRows(catalog, 'ducklake_data_file').filter(isDead)
  const fileIds = new Set(files.map((row) => row.data_file_id))
  const deleteFiles = getMetadataRows(catalog, 'ducklake_delete_file').filter(
    (row) => isDead(row) || fileIds.has(row.data_file_id),
  )
  return { tables, files, deleteFiles }
}

function createDeadRowFilter(catalog: Catalog): (row: MetadataRow) => boolean {
  const ids = pluckNumbers(getMetadataRows(catalog, 'ducklake_snapshot'), 'snapshot_id')
  return (row) =>
    row.end_snapshot !== null &&
    !ids.some((id) => id >= Number(row.begin_snapshot) && id < Number(row.end_snapshot))
}

function buildDeadTableCleanup(catalog: Catalog, ids: readonly number[]): readonly ClientQuery[] {
  if (ids.length === 0) return []
  const inlined = filterRowsByIds(
    getMetadataRows(catalog, 'ducklake_inlined_data_tables'),
    'table_id',
    ids,
  )
  const names = `
SELECT table_name
FROM {M}.ducklake_inlined_data_tables
WHERE table_id IN (${ids});`
  const dropped = [
    ...inlined.map((row) => String(row.table_name)),
    ...ids.map(getInlinedDeleteTableName),
  ]
  return [
    buildUnorderedQuery(names),
    ...TABLE_HOLDERS.map((name) =>
      buildDeleteByIds(catalog, `ducklake_${name}`, ['table_id', ids]),
    ),
    ...dropped.map(
      (table): Change => ({
        sql: `DROP TABLE IF EXISTS {M}.${table};`,
        effects: [{ kind: 'drop', table }],
      }),
    ),
  ]
}

function findDeadFiles(
  kind: 'data_file' | 'delete_file',
  alternatives: readonly string[],
): ClientQuery {
  return buildUnorderedQuery(`
SELECT ${kind}_id, table_id, path, path_is_relative
FROM {M}.ducklake_${kind}
WHERE ${alternatives.map((one) => `${one} OR `).join('')} (end_snapshot IS NOT NULL AND NOT EXISTS(
    ${COVERED} AND snapshot_id < end_snapshot
));`)
}

function buildDeadFileCleanup(
  catalog: Catalog,
  { tables, files, deleteFiles }: Dead,
): readonly ClientQuery[] {
  const ofTables = tables.length > 0 ? [`table_id IN (${tables})`] : []
  const ids = pluckNumbers(files, 'data_file_id')
  const ofFiles = ids.length > 0 ? [`data_file_id IN (${ids})`] : []
  return [
    findDeadFiles('data_file', ofTables),
    ...removeFiles(catalog, files, { key: 'data_file_id', holders: FILE_HOLDERS }),
    findDeadFiles('delete_file', [...ofTables, ...ofFiles]),
    ...removeFiles(catalog, deleteFiles, { key: 'delete_file_id', holders: ['delete_file'] }),
  ]
}

function removeFiles(
  catalog: Catalog,
  files: readonly MetadataRow[],
  { key, holders }: { readonly key: string; readonly holders: readonly string[] },
): readonly Change[] {
  if (files.length === 0) return []
  const table = 'ducklake_files_scheduled_for_deletion'
  const rows = files.map((row) => buildScheduledDeletionRow(catalog, row, key))
  const values = rows.map((row) => formatValuesTuple(Object.values(row))).join(', ')
  return [
    ...holders.map((name) =>
      buildDeleteByIds(catalog, `ducklake_${name}`, [key, pluckNumbers(files, key)]),
    ),
    {
      sql: `INSERT INTO {M}.${table}\nVALUES ${values};`,
      effects: [{ kind: 'insert', table, rows }],
    },
  ]
}

function buildDeadRowDeletes(catalog: Catalog): readonly Change[] {
  const ofViews = catalog.spec === '1.0' ? ['view'] : ['view', 'view_column_tag']
  const definitions = ['schema', ...ofViews, 'tag', 'macro'].map((name): Change => {
    const table = `ducklake_${name}`
    const sql = `
DELETE FROM {M}.${table}
WHERE end_snapshot IS NOT NULL AND NOT EXISTS(
    ${COVERED} AND snapshot_id < end_snapshot
);`
    const rows = getMetadataRows(catalog, table).filter(createDeadRowFilter(catalog))
    return { sql, effects: [{ kind: 'delete', table, rows }] }
  })
  const left = applyCatalogChanges(catalog, definitions)
  return [
    ...definitions,
    buildOrphanRowDelete(left, 'macro_impl', ['macro', 'macro_id']),
    buildOrphanRowDelete(left, 'macro_parameters', ['macro', 'macro_id']),
    buildOrphanRowDelete(left, 'name_mapping', ['column_mapping', 'mapping_id']),
  ]
}

function buildOrphanRowDelete(
  catalog: Catalog,
  name: string,
  [owner, key]: readonly [owner: string, key: string],
): Change {
  const table = `ducklake_${name}`
  const owners = new Set(getMetadataRows(catalog, `ducklake_${owner}`).map((row) => row[key]))
  const rows = getMetadataRows(catalog, table).filter((row) => !owners.has(row[key]))
  const sql = `
DELETE FROM {M}.${table} tbl
WHERE NOT EXISTS (
	SELECT 1
	FROM {M}.ducklake_${owner} m
	WHERE m.${key} = tbl.${key}
);`
  return { sql, effects: [{ kind: 'delete', table, rows }] }
}
