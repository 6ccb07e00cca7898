CREATE TABLE "${schema}".ducklake_snapshot_changes (snapshot_id BIGINT PRIMARY KEY, changes_made VARCHAR);
INSERT INTO "${schema}".ducklake_snapshot_changes VALUES (1, 'inserted_into_table:1');
SELECT string_agg(changes_made, ',') AS changes FROM "${schema}".ducklake_snapshot_changes;
