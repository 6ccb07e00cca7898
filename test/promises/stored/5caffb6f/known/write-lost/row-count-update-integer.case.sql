-- goldeneye case 1
-- finding: GE-fbf26c82   oracle: differential   kind: row-count
-- known: https://example.org/write-lost
-- reason: the mutant write-lost
-- applies: profile=lab
-- match: oracle=differential kind=row-count skeleton="UPDATE i1.i2 SET i3 = INTEGER RETURNING INTEGER" types="INTEGER" shows="fewer rows" limit="none"
-- answers: 36487775fd74
-- @session a
CREATE TABLE ${schema}.t (c INTEGER);
CREATE TABLE ${schema}.u (d INTEGER);
INSERT INTO ${schema}.t VALUES (0);
INSERT INTO ${schema}.t VALUES (0);
UPDATE ${schema}.u SET d = 0;
INSERT INTO ${schema}.t VALUES (0);
INSERT INTO ${schema}.t VALUES (0);
UPDATE ${schema}.u SET d = 0;
INSERT INTO ${schema}.t VALUES (0);
UPDATE ${schema}.t SET c = 0 RETURNING 0;
