-- detected by: differential
CREATE TABLE "${schema}".ducklake_snapshot (snapshot_id BIGINT PRIMARY KEY, snapshot_time TIMESTAMPTZ, schema_version BIGINT, next_catalog_id BIGINT, next_file_id BIGINT);
INSERT INTO "${schema}".ducklake_snapshot VALUES (0, TIMESTAMPTZ '2026-01-01 00:00:00+00', 0, 1, 0);
SELECT snapshot_id FROM "${schema}".ducklake_snapshot WHERE snapshot_time <= '2026-01-01 00:00:00+00';
