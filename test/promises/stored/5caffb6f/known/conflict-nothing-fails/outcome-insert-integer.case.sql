-- goldeneye case 1
-- finding: GE-c5aceefc   oracle: differential   kind: outcome
-- known: https://example.org/conflict-nothing-fails
-- reason: the mutant conflict-nothing-fails
-- applies: profile=lab
-- match: oracle=differential kind=outcome skeleton="INSERT INTO i1 VALUES (INTEGER) ON CONFLICT DO NOTHING" types="" shows="error constraint where done was right"
-- answers: ed2ad9067068
-- @session a
CREATE TABLE t (c INTEGER PRIMARY KEY);
INSERT INTO t VALUES (0);
INSERT INTO t VALUES (0) ON CONFLICT DO NOTHING;
