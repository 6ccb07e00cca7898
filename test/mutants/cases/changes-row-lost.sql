CREATE TABLE "${schema}".ducklake_tag (object_id BIGINT, key VARCHAR);
CREATE TABLE "${schema}".ducklake_snapshot_changes (snapshot_id BIGINT PRIMARY KEY, changes_made VARCHAR);
BEGIN;
-- @batch
INSERT INTO "${schema}".ducklake_tag VALUES (0, 'k');
INSERT INTO "${schema}".ducklake_tag VALUES (1, 'k');
INSERT INTO "${schema}".ducklake_tag VALUES (2, 'k');
INSERT INTO "${schema}".ducklake_tag VALUES (3, 'k');
INSERT INTO "${schema}".ducklake_tag VALUES (4, 'k');
INSERT INTO "${schema}".ducklake_tag VALUES (5, 'k');
INSERT INTO "${schema}".ducklake_tag VALUES (6, 'k');
INSERT INTO "${schema}".ducklake_tag VALUES (7, 'k');
INSERT INTO "${schema}".ducklake_tag VALUES (8, 'k');
INSERT INTO "${schema}".ducklake_snapshot_changes VALUES (1, 'inserted_into_table:1');
-- @end
COMMIT;
