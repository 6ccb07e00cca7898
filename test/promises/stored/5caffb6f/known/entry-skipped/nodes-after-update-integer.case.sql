-- goldeneye case 1
-- finding: GE-7316a093   oracle: node-agreement   kind: nodes
-- @repeat 3
-- known: https://example.org/entry-skipped
-- reason: the mutant entry-skipped
-- applies: profile=lab
-- match: oracle=node-agreement kind=nodes skeleton="CREATE TABLE i1(i2 INTEGER); INSERT INTO i1 VALUES (INTEGER); UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER; UPDATE i1 SET i2 = i2 + INTEGER" types="" shows="rows" after="UPDATE i1 SET i2 = i2 + INTEGER" effect="missing"
-- answers: d763b85f0018
-- @session a
-- @node leader
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (0);
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
