-- detected by: commit-protocol
CREATE TABLE "${schema}".ducklake_snapshot (snapshot_id BIGINT PRIMARY KEY, snapshot_time TIMESTAMPTZ, schema_version BIGINT, next_catalog_id BIGINT, next_file_id BIGINT);
INSERT INTO "${schema}".ducklake_snapshot VALUES (0, TIMESTAMPTZ '2026-01-01 00:00:00+00', 0, 1, 0);
-- @delivery copy results=binary
SELECT snapshot_id, schema_version, next_catalog_id, next_file_id FROM "${schema}".ducklake_snapshot WHERE snapshot_id = (SELECT MAX(snapshot_id) FROM "${schema}".ducklake_snapshot);
