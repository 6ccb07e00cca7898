import { defineInvariant, type Invariant } from '../invariant.js'

const INTEGERS = `('int8', 'int16', 'int32', 'int64', 'uint8', 'uint16', 'uint32')`
const NESTED = `('struct', 'list', 'map', 'variant', 'geometry', 'interval')`

/**
 * Casts a statistic to BIGINT. Yields NULL unless it is an integer of at most 18 digits, so that
 * the cast cannot fail.
 */
function castToInteger(text: string): string {
  return `CASE WHEN ${text} ~ '^-?[0-9]{1,18}$' THEN CAST(${text} AS BIGINT) END`
}

const LIVE_STATS = `{M}ducklake_file_column_stats s
JOIN {M}ducklake_data_file f ON f.data_file_id = s.data_file_id AND f.end_snapshot IS NULL
JOIN {M}ducklake_column c ON c.table_id = s.table_id AND c.column_id = s.column_id AND c.end_snapshot IS NULL`

export const ROWS: readonly Invariant[] = [
  defineInvariant('N1', {
    says: 'the row ids of a file are less than next_row_id of its table',
    why: 'the next insert would reuse those row ids',
    sql: `SELECT f.begin_snapshot, concat('data file ', f.data_file_id, ' has ', f.record_count, ' rows from row id ',
f.row_id_start, ' where next_row_id of table ', f.table_id, ' is ', s.next_row_id)
FROM {M}ducklake_data_file f JOIN {M}ducklake_table_stats s ON s.table_id = f.table_id
WHERE f.row_id_start + f.record_count > s.next_row_id OR f.row_id_start < 0`,
  }),
  defineInvariant('N2', {
    says: 'the row id ranges of live files do not overlap, unless the files store their own row ids',
    why: 'two rows would share a row id, so deleting one would delete both',
    sql: `SELECT begin_snapshot, concat('data file ', data_file_id, ' of table ', table_id, ' begins at row id ', row_id_start,
', which is in a file before it') FROM (SELECT data_file_id, table_id, begin_snapshot, row_id_start, record_count,
MAX(row_id_start + record_count) OVER (PARTITION BY table_id ORDER BY row_id_start, data_file_id
ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS taken FROM {M}ducklake_data_file
WHERE end_snapshot IS NULL AND partial_max IS NULL AND row_id_start IS NOT NULL AND record_count > 0) f
WHERE row_id_start < taken`,
  }),
  defineInvariant('N3', {
    says: 'table and column statistics are unique, and a table with a live file has statistics',
    why: 'the next commit updates the statistics and next_row_id, which fails with a missing or duplicate row',
    sql: `SELECT CAST(NULL AS BIGINT), concat('table ', table_id, ' has ', COUNT(*), ' rows of statistics') FROM {M}ducklake_table_stats
GROUP BY table_id HAVING COUNT(*) > 1
UNION ALL SELECT CAST(NULL AS BIGINT), concat('column ', column_id, ' of table ', table_id, ' has ', COUNT(*), ' rows of statistics')
FROM {M}ducklake_table_column_stats GROUP BY table_id, column_id HAVING COUNT(*) > 1
UNION ALL SELECT f.begin_snapshot, concat('table ', f.table_id, ' has data file ', f.data_file_id, ' and no statistics')
FROM {M}ducklake_data_file f WHERE f.end_snapshot IS NULL
AND NOT EXISTS (SELECT 1 FROM {M}ducklake_table_stats s WHERE s.table_id = f.table_id)`,
  }),
  defineInvariant('N4', {
    severity: 'soft',
    says: 'value_count and null_count of a top-level column add up to the row count of the file',
    why: 'soft: the client writes 0 and 0 for some types, and counts the inner values of some nested types',
    sql: `SELECT f.begin_snapshot, concat('data file ', f.data_file_id, ' column ', s.column_id, ' has ', s.value_count, ' values and ',
s.null_count, ' NULLs in ', f.record_count, ' rows') FROM ${LIVE_STATS}
WHERE c.parent_column IS NULL AND NOT c.column_type IN ${NESTED} AND s.value_count + s.null_count <> f.record_count`,
  }),
  defineInvariant('N5', {
    says: 'min_value and max_value of an integer column enclose those of the live files of its table',
    why: 'a query that relies on the table statistics would miss rows',
    clientBreaks:
      'after a type change and a rewrite, the next insert treats unknown bounds as "no values yet"',
    sql: `SELECT f.begin_snapshot, concat('column ', s.column_id, ' of table ', s.table_id, ' has ', t.min_value, ' to ', t.max_value,
', and data file ', s.data_file_id, ' ', s.min_value, ' to ', s.max_value) FROM ${LIVE_STATS}
JOIN {M}ducklake_table_column_stats t ON t.table_id = s.table_id AND t.column_id = s.column_id
WHERE c.column_type IN ${INTEGERS} AND (${castToInteger('s.min_value')} < ${castToInteger('t.min_value')}
OR ${castToInteger('s.max_value')} > ${castToInteger('t.max_value')})`,
  }),
  defineInvariant('N6', {
    says: 'if contains_null of a column is false, its live files contain no NULL',
    why: 'an IS NULL filter would return no rows',
    sql: `SELECT f.begin_snapshot, concat('column ', s.column_id, ' of table ', s.table_id, ' is told to have no NULL, and data file ',
s.data_file_id, ' has ', s.null_count) FROM ${LIVE_STATS}
JOIN {M}ducklake_table_column_stats t ON t.table_id = s.table_id AND t.column_id = s.column_id
WHERE t.contains_null = FALSE AND s.null_count > 0`,
  }),
  defineInvariant('N7', {
    severity: 'soft',
    says: 'record_count of a table is at least the number of undeleted rows in its live files',
    why: 'soft: only inserts and rewrites update it; a lost update of the statistics shows up here',
    sql: `SELECT CAST(NULL AS BIGINT), concat('table ', t.table_id, ' has record_count ', t.record_count, ' and ', f.n, ' rows in its files')
FROM {M}ducklake_table_stats t JOIN (SELECT d.table_id, SUM(d.record_count) - COALESCE(SUM(x.delete_count), 0) AS n
FROM {M}ducklake_data_file d LEFT JOIN {M}ducklake_delete_file x
ON x.data_file_id = d.data_file_id AND x.end_snapshot IS NULL WHERE d.end_snapshot IS NULL GROUP BY d.table_id) f
ON f.table_id = t.table_id WHERE t.record_count < f.n`,
  }),
  defineInvariant('N8', {
    says: 'the row count computed from metadata equals the sum over the live files and is not negative',
    why: 'COUNT(*) is computed from metadata, and would differ from a scan',
    sql: `SELECT CAST(NULL AS BIGINT), concat('table ', a.table_id, ' counts ', a.n, ' rows from metadata and ', b.n, ' file by file')
FROM (SELECT table_id, CAST(SUM(n) AS BIGINT) AS n FROM (
SELECT table_id, record_count AS n FROM {M}ducklake_data_file WHERE end_snapshot IS NULL
UNION ALL SELECT d.table_id, -d.delete_count FROM {M}ducklake_delete_file d
JOIN {M}ducklake_data_file f ON f.data_file_id = d.data_file_id
WHERE d.end_snapshot IS NULL AND f.end_snapshot IS NULL) x GROUP BY table_id) a
LEFT JOIN (SELECT f.table_id, CAST(SUM(f.record_count - COALESCE(d.n, 0)) AS BIGINT) AS n FROM {M}ducklake_data_file f
LEFT JOIN (SELECT data_file_id, MAX(delete_count) AS n FROM {M}ducklake_delete_file WHERE end_snapshot IS NULL
GROUP BY data_file_id) d ON d.data_file_id = f.data_file_id WHERE f.end_snapshot IS NULL GROUP BY f.table_id) b
ON b.table_id = a.table_id WHERE b.n IS NULL OR a.n <> b.n OR a.n < 0`,
  }),
  defineInvariant('N9', {
    since: '1.1',
    says: 'a minimum or maximum that is marked as exact has a value',
    why: 'MIN and MAX are computed from it',
    sql: ['file', 'table']
      .map(
        (
          of,
        ) => `SELECT CAST(NULL AS BIGINT), concat('${of} statistics of column ', column_id, ' of table ', table_id, ' have ',
min_value, ' to ', max_value, ', exact: ', min_is_exact, ', ', max_is_exact) FROM {M}ducklake_${of}_column_stats
WHERE (min_is_exact AND min_value IS NULL) OR (max_is_exact AND max_value IS NULL)`,
      )
      .join('\nUNION ALL '),
  }),
]
