import { quoteString } from '../../../src/building-blocks.js'
import {
  buildDeleteByIds,
  type Catalog,
  getMetadataRows,
  listLiveRows,
  pluckNumbers,
} from '../catalog/catalog.js'
import { formatMetadataText, formatSnapshotTime } from '../catalog/value.js'
import { buildSingleRowQuery, buildUnorderedQuery } from '../read.js'
import { buildTransactionScene, type PlanFragment } from '../steps.js'

const SCHEDULED = 'ducklake_files_scheduled_for_deletion'

/**
 * ducklake_cleanup_old_files: deletes the rows of all scheduled files, or of those scheduled before
 * a given time.
 */
export function buildFileCleanupScene(
  base: Catalog,
  session: string,
  value: number,
): PlanFragment | undefined {
  const isByTime = value % 3 === 0
  // Expiry schedules files with the next snapshot's time, so the cutoff has to be later than that.
  const before = formatSnapshotTime(base.snapshotId + 2)
  const rows = getMetadataRows(base, SCHEDULED).filter(
    (row) => !isByTime || String(formatMetadataText(row.schedule_start ?? null)) < before,
  )
  if (rows.length === 0) return undefined
  const list = buildUnorderedQuery(`
SELECT data_file_id, path, path_is_relative, schedule_start
FROM {M}.${SCHEDULED}
${isByTime ? `WHERE schedule_start < '${before}'` : ''}`)
  const gone = buildDeleteByIds(base, SCHEDULED, [
    'data_file_id',
    pluckNumbers(rows, 'data_file_id'),
  ])
  const features = ['cleanup-files', ...(isByTime ? ['cleanup-by-time'] : [])]
  return buildTransactionScene(base, session, { said: [list, gone], features })
}

/** The client's temporary table of the files that the catalog knows. */
export const KNOWN = '"__ducklake_known_cleanup_files"'

/**
 * Writes the path of every known file into a temporary table. The client's local DuckDB then looks
 * for orphaned files.
 */
export function buildOrphanedFilesScene(base: Catalog, session: string): PlanFragment {
  const some = listLiveRows(base, 'ducklake_data_file').slice(0, 3)
  const values = some.map((row) => `(${quoteString(String(row.path))})`)
  const said = [
    buildUnorderedQuery(KNOWN_FILES),
    { sql: `CREATE OR REPLACE TEMPORARY TABLE ${KNOWN}(full_path VARCHAR)` },
    ...(values.length > 0 ? [{ sql: `INSERT INTO ${KNOWN} VALUES ${values}` }] : []),
    buildSingleRowQuery(`SELECT COUNT(*) AS ge_count FROM ${KNOWN}`),
    { sql: `DROP TABLE IF EXISTS ${KNOWN}` },
  ]
  return buildTransactionScene(base, session, { said, features: ['orphaned-files'] })
}

function buildFilePathsSql(kind: string): string {
  return `SELECT f.path AS file_path, f.path_is_relative AS file_relative, table_id
    FROM {M}.ducklake_${kind} f`
}

const KNOWN_FILES = `
SELECT REPLACE(
           CASE
               WHEN NOT file_relative THEN file_path
               ELSE CASE
                        WHEN NOT table_relative THEN table_path || file_path
                        ELSE CASE
                                 WHEN NOT schema_relative THEN schema_path || table_path || file_path
                                 ELSE 'data/' || schema_path || table_path || file_path
                             END
                   END
           END,
           '/',
           '/'
       ) AS full_path
FROM
  (SELECT s.path AS schema_path, t.path AS table_path, file_path, s.path_is_relative AS schema_relative, \
t.path_is_relative AS table_relative, file_relative FROM (
    ${buildFilePathsSql('data_file')}
    UNION ALL
    ${buildFilePathsSql('delete_file')}
  ) AS f
   JOIN {M}.ducklake_table t ON f.table_id = t.table_id
   JOIN {M}.ducklake_schema s ON t.schema_id = s.schema_id) AS r
UNION ALL
SELECT REPLACE(
    CASE
        WHEN NOT f.path_is_relative THEN f.path
        ELSE 'data/' || f.path
    END ,
           '/',
           '/'
) AS full_path
FROM {M}.ducklake_files_scheduled_for_deletion f`
