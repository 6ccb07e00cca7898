import { defineInvariant, type Invariant } from '../invariant.js'

const THING = `concat(kind, ' ', id, CASE WHEN part = 0 THEN '' ELSE concat(' column ', part) END,
CASE WHEN key = '' THEN '' ELSE concat(' ', key) END`

/**
 * Comparing each version with the next is enough, because any overlap also appears between two
 * adjacent versions.
 */
export const VERSIONS: readonly Invariant[] = [
  defineInvariant('V1', {
    says: 'a version begins and ends at existing snapshots, and ends after it begins',
    why: 'a version beyond the newest snapshot was left by a commit that was rolled back or lost',
    sql: `SELECT COALESCE(b, e), ${THING}, ' from ', b, ' to ', e, ' where the newest is ', n.snapshot_id)
FROM ge_versions CROSS JOIN ge_newest n
WHERE b IS NULL OR b < 0 OR b > n.snapshot_id OR e <= b OR e > n.snapshot_id`,
  }),
  defineInvariant('V2', {
    says: 'the versions of an object do not overlap (schemas, tables, views, macros, columns, tags, partitionings, sort orders, data files and delete files)',
    why: 'a snapshot would contain the object twice',
    sql: `SELECT later, ${THING}, ' is there from ', b, ' to ', e, ' and again from ', later)
FROM (SELECT kind, id, part, key, b, e,
LEAD(b) OVER (PARTITION BY kind, id, part, key ORDER BY b, e NULLS LAST) AS later FROM ge_versions) v
WHERE later IS NOT NULL AND (e IS NULL OR later < e)`,
  }),
  defineInvariant('V3', {
    says: 'names are unique at every snapshot, ignoring case: schemas, tables and views in a schema, columns in their parent, and macros of one kind in a schema',
    why: 'the meaning of the name would depend on row order',
    sql: `SELECT later, concat(space, ' ', name, ' of ', holder, ' is there from ', b, ' to ', e, ' and again from ', later)
FROM (SELECT space, holder, part, name, b, e,
LEAD(b) OVER (PARTITION BY space, holder, part, name ORDER BY b, e NULLS LAST) AS later FROM ge_names) v
WHERE later IS NOT NULL AND (e IS NULL OR later < e)`,
  }),
]

export const IDS: readonly Invariant[] = [
  defineInvariant('A1', {
    says: 'next_catalog_id of the newest snapshot is greater than every id of a schema, table, view, macro, partitioning or sort order',
    why: 'the next commit would assign the same id again',
    sql: `SELECT o.b, concat(o.kind, ' ', o.id, ' where next_catalog_id is ', n.next_catalog_id) FROM ge_objects o
CROSS JOIN ge_newest n WHERE o.id >= n.next_catalog_id OR o.id < 0`,
  }),
  defineInvariant('A2', {
    says: 'next_file_id of the newest snapshot is greater than every id of a data file, delete file, mapping or scheduled file',
    why: 'the next commit would assign the same id again',
    sql: `SELECT f.b, concat(f.kind, ' ', f.id, ' where next_file_id is ', n.next_file_id)
FROM (SELECT kind, id, b FROM ge_files UNION ALL SELECT 'scheduled file', data_file_id, CAST(NULL AS BIGINT)
FROM {M}ducklake_files_scheduled_for_deletion) f CROSS JOIN ge_newest n WHERE f.id >= n.next_file_id OR f.id < 0`,
  }),
  defineInvariant('A3', {
    says: 'catalog ids are unique',
    why: 'tags, drops and references would apply to both objects',
    sql: `SELECT MAX(b), concat('id ', id, ' is that of a ', MIN(kind), ' and of a ', MAX(kind)) FROM ge_objects
GROUP BY id HAVING COUNT(*) > 1`,
  }),
  defineInvariant('A4', {
    says: 'file and mapping ids are unique',
    why: 'deletes and statistics would apply to both files',
    sql: `SELECT MAX(b), concat('id ', id, ' is that of a ', MIN(kind), ' and of a ', MAX(kind)) FROM ge_files
GROUP BY id HAVING COUNT(*) > 1 OR id IS NULL`,
  }),
  defineInvariant('A5', {
    says: 'an id is less than next_catalog_id of the snapshot in which it begins',
    why: 'the snapshot assigned an id without counting it',
    sql: `SELECT o.b, concat(o.kind, ' ', o.id, ' begins at snapshot ', o.b, ' with next_catalog_id ', s.next_catalog_id)
FROM ge_objects o JOIN {M}ducklake_snapshot s ON s.snapshot_id = o.b WHERE o.id >= s.next_catalog_id`,
  }),
]

export const SCHEMA_VERSIONS: readonly Invariant[] = [
  defineInvariant('W1', {
    says: 'a table has one entry per schema_version',
    why: 'the columns of inlined rows of that version would be ambiguous',
    sql: `SELECT MAX(begin_snapshot), concat('table ', table_id, ' has schema_version ', schema_version, ' ', COUNT(*), ' times')
FROM {M}ducklake_schema_versions WHERE table_id IS NOT NULL GROUP BY table_id, schema_version HAVING COUNT(*) > 1`,
  }),
  defineInvariant('W2', {
    says: 'a table has one entry per snapshot',
    why: 'the columns of a file of that snapshot would be ambiguous',
    sql: `SELECT begin_snapshot, concat('table ', table_id, ' has snapshot ', begin_snapshot, ' ', COUNT(*), ' times')
FROM {M}ducklake_schema_versions WHERE table_id IS NOT NULL GROUP BY table_id, begin_snapshot HAVING COUNT(*) > 1`,
  }),
  defineInvariant('W3', {
    says: 'a table has an entry for the snapshot that created it',
    why: 'compaction of its first files fails without it',
    sql: `SELECT l.b, concat('table ', l.table_id, ' has no schema_version at its birth') FROM ge_lives l
WHERE NOT EXISTS (SELECT 1 FROM {M}ducklake_schema_versions v WHERE v.table_id = l.table_id AND v.begin_snapshot = l.b)`,
  }),
  defineInvariant('W4', {
    says: 'a schema_version is at most that of its own snapshot and of the newest snapshot',
    why: 'an uncommitted version was left by a commit that was rolled back or lost',
    sql: `SELECT v.begin_snapshot, concat('table ', v.table_id, ' has schema_version ', v.schema_version, ' at snapshot ',
v.begin_snapshot, ' where the newest has ', n.schema_version) FROM {M}ducklake_schema_versions v CROSS JOIN ge_newest n
LEFT JOIN {M}ducklake_snapshot s ON s.snapshot_id = v.begin_snapshot
WHERE v.schema_version > n.schema_version OR v.begin_snapshot > n.snapshot_id OR v.schema_version > s.schema_version`,
  }),
]

export const SETTINGS: readonly Invariant[] = [
  defineInvariant('M1', {
    says: 'a setting is unique for its key and scope',
    why: 'the table has no primary key, so two concurrent clients can both insert it, and the result depends on row order',
    sql: `SELECT CAST(NULL AS BIGINT), concat('setting ', key, ' is there ', COUNT(*), ' times for ', scope, ' ', scope_id) FROM {M}ducklake_metadata
GROUP BY key, scope, scope_id HAVING COUNT(*) > 1`,
  }),
  defineInvariant('M2', {
    says: 'the catalog has a version',
    why: 'no client can attach it',
    sql: `SELECT CAST(NULL AS BIGINT), 'the setting version is missing' WHERE NOT EXISTS (SELECT 1 FROM {M}ducklake_metadata
WHERE key = 'version' AND scope IS NULL)`,
  }),
]
