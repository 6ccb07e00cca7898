-- goldeneye case 1
-- finding: GE-4c917617   oracle: differential   kind: outcome
-- known: https://example.org/check-not-held
-- reason: the mutant check-not-held
-- applies: profile=lab
-- match: oracle=differential kind=outcome skeleton="INSERT INTO i1 VALUES (INTEGER)" types="" shows="done where error constraint was right"
-- answers: a24c6e2a9490
-- @session a
CREATE TABLE t (c INTEGER CHECK (c > 0));
INSERT INTO t VALUES (0);
