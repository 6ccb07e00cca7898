CREATE TABLE "${schema}".ducklake_table_stats (table_id BIGINT, record_count BIGINT);
INSERT INTO "${schema}".ducklake_table_stats VALUES (1, 0), (2, 0);
UPDATE "${schema}".ducklake_table_stats SET record_count = s.n FROM (VALUES (1, 5), (2, 6)) AS s(id, n) WHERE table_id = s.id;
