-- goldeneye case 1
-- finding: GE-16318840   oracle: differential   kind: row-count
-- known: https://example.org/write-done-twice
-- reason: the mutant write-done-twice
-- applies: profile=lab
-- match: oracle=differential kind=row-count skeleton="UPDATE i1.i2 SET i3 = INTEGER RETURNING INTEGER" types="INTEGER" shows="more rows"
-- answers: 5788eddcb8c9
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
