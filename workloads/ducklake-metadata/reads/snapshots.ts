import type { DuckLakeVersion } from '../../../src/building-blocks.js'
import { formatStatsSelectList } from '../catalog/tables.js'
import { formatSnapshotTime } from '../catalog/value.js'
import {
  BAG,
  buildOrderedQuery,
  buildSingleRowQuery,
  buildUnorderedQuery,
  type ClientQuery,
  type ClientQueryMaker,
  ONE_ROW,
} from '../read.js'

const COLUMNS = 'snapshot_id, schema_version, next_catalog_id, next_file_id'
const QUOTED = COLUMNS.replaceAll(/\w+/g, '"$&"')

/** The first statement of every transaction. */
export const latestSnapshot = buildSingleRowQuery(
  `SELECT ${COLUMNS} FROM {M}.ducklake_snapshot WHERE snapshot_id = \
(SELECT MAX(snapshot_id) FROM {M}.ducklake_snapshot);`,
  'read-snapshot',
)

export const timeTravel: ClientQueryMaker = (catalog, { target, value }) => {
  const version = value % (catalog.snapshotId + 1)
  const byVersion = `SELECT ${COLUMNS} FROM {M}.ducklake_snapshot WHERE snapshot_id = ${version};`
  const byParameter: ClientQuery = {
    sql: `select ${QUOTED} from {M}."ducklake_snapshot" where "snapshot_id" = $1::BIGINT`,
    params: [{ type: 'BIGINT', text: String(version) }],
    compare: ONE_ROW,
    features: ['time-travel-version', 'parameters'],
  }
  const byTime = `
SELECT ${COLUMNS}
FROM {M}.ducklake_snapshot
WHERE snapshot_id = (
	SELECT snapshot_id
	FROM {M}.ducklake_snapshot
	WHERE snapshot_time::TIMESTAMPTZ <= '${formatSnapshotTime(version)}'
	ORDER BY snapshot_time::TIMESTAMPTZ DESC
	LIMIT 1);`
  // Always query by time too, because endpoints often get a snapshot's exact timestamp wrong.
  return [
    target % 2 === 0 ? buildSingleRowQuery(byVersion, 'time-travel-version') : byParameter,
    buildSingleRowQuery(byTime, 'time-travel-time'),
  ]
}

export const listSnapshots = buildOrderedQuery(
  `
SELECT snapshot_id, snapshot_time, schema_version, next_file_id, changes_made, author, commit_message, commit_extra_info
FROM {M}.ducklake_snapshot
LEFT JOIN {M}.ducklake_snapshot_changes USING (snapshot_id)
ORDER BY snapshot_id`,
  'list-snapshots',
)

/**
 * The query that starts a retry. It concatenates the changes of several snapshots in any order, in
 * which case only the row count is compared.
 */
export function retryQuery(
  spec: DuckLakeVersion,
  since: number,
  otherCommits: number,
): ClientQuery {
  const statistics = formatStatsSelectList(spec)
  const nulls = statistics.split(', ').map((column) => `NULL AS ${column}`)
  return {
    sql: `
SELECT
    snapshot_id, schema_version, next_catalog_id, next_file_id,
    COALESCE((
            SELECT STRING_AGG(changes_made, ',')
            FROM {M}.ducklake_snapshot_changes c
            WHERE c.snapshot_id > ${since}
            ),'') AS changes,
    ${nulls.join(', ')}
    FROM {M}.ducklake_snapshot
    WHERE snapshot_id = (
        SELECT MAX(snapshot_id)
        FROM {M}.ducklake_snapshot)
UNION ALL
SELECT
    NULL, NULL, NULL, NULL, NULL, ${statistics}
FROM {M}.ducklake_table_stats
LEFT JOIN {M}.ducklake_table_column_stats
    USING (table_id)
WHERE record_count IS NOT NULL
    AND file_size_bytes IS NOT NULL
ORDER BY table_id NULLS FIRST;`,
    compare:
      otherCommits <= 1
        ? BAG
        : { rows: 'count', because: 'STRING_AGG without ORDER BY over several snapshots' },
    features: ['retry-query'],
  }
}

export const loadSettings = buildUnorderedQuery(
  '\nSELECT key, value, scope, scope_id FROM {M}.ducklake_metadata\n',
  'load-settings',
)
