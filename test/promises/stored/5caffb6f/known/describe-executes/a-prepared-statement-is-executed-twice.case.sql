-- goldeneye case 1
-- finding: GE-9396d43e   oracle: differential   kind: row-count
-- known: https://example.org/describe-executes
-- reason: the mutant describe-executes
-- applies: profile=lab
-- match: oracle=differential kind=row-count skeleton="SELECT INTEGER FROM i1" types="INTEGER" shows="more rows" after="INSERT INTO i1 VALUES (INTEGER) RETURNING INTEGER" effect="extra" cause="a prepared statement is executed twice"
-- answers: b4b103b08acc
-- @session a
CREATE TABLE t (c INTEGER);
-- @delivery extended
INSERT INTO t VALUES (0) RETURNING 0;
SELECT 0 FROM t;
