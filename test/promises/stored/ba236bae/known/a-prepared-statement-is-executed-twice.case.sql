-- goldeneye case 1
-- finding: GE-3bd98bc3   oracle: differential   kind: outcome
-- known: https://example.org/1
-- reason: a write runs twice
-- owner: storage
-- expires: 2999-12-31
-- applies: profile=lab
-- match: oracle=differential kind=outcome skeleton="INSERT INTO i1 VALUES (INTEGER) RETURNING INTEGER" types="INTEGER" shows="error constraint where rows was right" cause="a prepared statement is executed twice"
-- answers: 2c000dadbef3
-- @session a
CREATE TABLE t (c INTEGER PRIMARY KEY);
-- @delivery extended
INSERT INTO t VALUES (0) RETURNING 0;
