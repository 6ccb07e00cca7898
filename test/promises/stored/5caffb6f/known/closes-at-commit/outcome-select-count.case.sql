-- goldeneye case 1
-- finding: GE-152b0d41   oracle: differential   kind: outcome
-- @repeat 149
-- known: https://example.org/closes-at-commit
-- reason: the mutant closes-at-commit
-- applies: profile=lab
-- match: oracle=differential kind=outcome skeleton="SELECT count(*) FROM TEMP.i1" types="BIGINT" shows="error catalog where rows was right"
-- answers: 118e69d9a7c1
-- @session a
SET VARIABLE x = 7;
CREATE TEMP TABLE kept (n INTEGER);
CREATE TABLE "${schema}".ducklake_snapshot (snapshot_id BIGINT PRIMARY KEY, snapshot_time TIMESTAMPTZ, schema_version BIGINT, next_catalog_id BIGINT, next_file_id BIGINT);
BEGIN;
INSERT INTO "${schema}".ducklake_snapshot VALUES (0, TIMESTAMPTZ '2026-01-01 00:00:00+00', 0, 1, 0);
COMMIT;
BEGIN;
INSERT INTO "${schema}".ducklake_snapshot VALUES (1, TIMESTAMPTZ '2026-01-01 00:00:01+00', 0, 1, 0);
ROLLBACK;
SELECT count(*) AS v FROM temp.kept;
