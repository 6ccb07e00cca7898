-- goldeneye case 1
-- finding: GE-03cb0709   oracle: differential   kind: value
-- known: https://example.org/update-applied-twice
-- reason: the mutant update-applied-twice
-- applies: profile=lab
-- match: oracle=differential kind=value skeleton="SELECT i1 FROM i2" types="INTEGER" shows="INTEGER: another number" after="UPDATE i1 SET i2 = i2 + INTEGER" effect="changed"
-- answers: 219f368c0fde
-- @session a
CREATE TABLE t (c INTEGER);
INSERT INTO t VALUES (0);
UPDATE t SET c = c + 1;
SELECT c FROM t;
