import { defineInvariant, type Invariant } from '../invariant.js'

export const REGISTRY: readonly Invariant[] = [
  defineInvariant('I1', {
    says: 'the name of an inlined table contains its table id and schema_version',
    why: 'a client derives the name itself, and would not find the rows',
    sql: `SELECT CAST(NULL AS BIGINT), concat('table ', table_id, ' at schema_version ', schema_version, ' has its rows in ', table_name)
FROM {M}ducklake_inlined_data_tables WHERE table_name IS NULL
OR table_name <> concat('ducklake_inlined_data_', table_id, '_', schema_version)`,
  }),
  defineInvariant('I2', {
    says: 'an inlined table is registered once, for a table that exists',
    why: 'its rows would be read twice, or never removed',
    sql: `SELECT CAST(NULL AS BIGINT), concat('table ', table_id, ' at schema_version ', schema_version, ' is registered ', COUNT(*), ' times')
FROM {M}ducklake_inlined_data_tables GROUP BY table_id, schema_version HAVING COUNT(*) > 1
UNION ALL SELECT CAST(NULL AS BIGINT), concat('an inlined table is registered for table ', i.table_id) FROM {M}ducklake_inlined_data_tables i
WHERE NOT EXISTS (SELECT 1 FROM ge_lives l WHERE l.table_id = i.table_id)`,
  }),
]

/**
 * Aliases the leading columns, whose names differ between versions. `{T}` is the table's name and
 * `{t}` the id of its lake table.
 */
export const ROWS = '{M}{T} r(ge_id, ge_begin, ge_end)'

export const INLINED_ROWS: readonly Invariant[] = [
  defineInvariant('I3', {
    says: 'an inlined row begins and ends at existing snapshots, and ends after it begins',
    why: 'a row beyond the newest snapshot was left by a commit that was rolled back or lost',
    sql: `SELECT COALESCE(ge_begin, ge_end), concat('{T} row ', ge_id, ' from ', ge_begin, ' to ', ge_end, ' where the newest is ', n.snapshot_id)
FROM ${ROWS} CROSS JOIN ge_newest n WHERE ge_begin IS NULL OR ge_begin < 0 OR ge_begin > n.snapshot_id
OR ge_end <= ge_begin OR ge_end > n.snapshot_id`,
  }),
  defineInvariant('I4', {
    says: 'the row ids of live inlined rows are unique and less than next_row_id of their table',
    why: 'two rows would share a row id, so deleting one would delete both',
    sql: `SELECT MAX(ge_begin), concat('{T} row ', ge_id, ' is there ', COUNT(*), ' times') FROM ${ROWS} WHERE ge_end IS NULL
GROUP BY ge_id HAVING COUNT(*) > 1 OR ge_id IS NULL OR ge_id < 0
UNION ALL SELECT ge_begin, concat('{T} row ', ge_id, ' where next_row_id is ', s.next_row_id) FROM ${ROWS}
CROSS JOIN {M}ducklake_table_stats s WHERE s.table_id = {t} AND ge_end IS NULL AND ge_id >= s.next_row_id
UNION ALL SELECT MAX(ge_begin), 'table {t} has inlined rows and no statistics' FROM ${ROWS}
WHERE NOT EXISTS (SELECT 1 FROM {M}ducklake_table_stats s WHERE s.table_id = {t}) HAVING COUNT(*) > 0`,
  }),
]

export const INLINED_DELETES: readonly Invariant[] = [
  defineInvariant('I5', {
    says: 'a position in a data file is deleted only once, between the first snapshot of the file and the newest snapshot',
    why: 'a count computed from metadata would subtract the row twice, or include a delete that was rolled back',
    sql: `SELECT MAX(begin_snapshot), concat('{T} file ', file_id, ' row ', row_id, ' is deleted ', COUNT(*), ' times') FROM {M}{T}
GROUP BY file_id, row_id HAVING COUNT(*) > 1
UNION ALL SELECT d.begin_snapshot, concat('{T} file ', d.file_id, ' row ', d.row_id, ' from ', d.begin_snapshot) FROM {M}{T} d
CROSS JOIN ge_newest n LEFT JOIN {M}ducklake_data_file f ON f.data_file_id = d.file_id
WHERE d.begin_snapshot IS NULL OR d.begin_snapshot > n.snapshot_id OR d.begin_snapshot < f.begin_snapshot`,
  }),
  defineInvariant('I6', {
    says: 'a deleted position exists in a data file of the table',
    why: 'a count computed from metadata would subtract a row that does not exist',
    clientBreaks:
      'its conflict check misses a compaction that replaces a file while another client deletes rows from it',
    sql: `SELECT d.begin_snapshot, concat('{T} file ', d.file_id, ' row ', d.row_id, ', a file of ', COALESCE(CAST(f.record_count AS VARCHAR), 'no'), ' rows')
FROM {M}{T} d LEFT JOIN {M}ducklake_data_file f ON f.data_file_id = d.file_id AND f.table_id = {t}
WHERE f.data_file_id IS NULL OR d.row_id IS NULL OR d.row_id < 0 OR d.row_id >= f.record_count`,
  }),
  defineInvariant('I7', {
    severity: 'soft',
    says: 'the delete file and inlined deletes of a live data file together remove at most its number of rows',
    why: 'soft: the client detects no conflict between the two kinds of delete (ducklake #1084, #1215)',
    sql: `SELECT CAST(NULL AS BIGINT), concat('data file ', f.data_file_id, ' has ', f.record_count, ' rows, of which a delete file takes ',
x.delete_count, ' and {T} ', COUNT(*)) FROM {M}{T} d
JOIN {M}ducklake_data_file f ON f.data_file_id = d.file_id AND f.end_snapshot IS NULL
JOIN {M}ducklake_delete_file x ON x.data_file_id = f.data_file_id AND x.end_snapshot IS NULL
GROUP BY f.data_file_id, f.record_count, x.delete_count HAVING COUNT(*) + x.delete_count > f.record_count`,
  }),
]
