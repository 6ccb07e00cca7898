-- goldeneye case 1
-- finding: GE-43c138d7   oracle: commit-protocol   kind: outcome
-- known: https://example.org/snapshot-key-not-held
-- reason: the mutant snapshot-key-not-held
-- applies: profile=lab
-- match: oracle=commit-protocol kind=outcome skeleton="COMMIT" types="" shows="done where error transaction was right"
-- answers: 04a826d87024
-- @session a
CREATE TABLE "${schema}".ducklake_snapshot (c INTEGER PRIMARY KEY);
-- @session b
BEGIN;
INSERT INTO "${schema}".ducklake_snapshot VALUES (0);
-- @session a
INSERT INTO "${schema}".ducklake_snapshot VALUES (0);
-- @session b
COMMIT;
