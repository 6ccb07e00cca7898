-- goldeneye case 1
-- finding: GE-cbcd3acd   oracle: differential   kind: affected-rows
-- known: https://example.org/write-lost
-- reason: the mutant write-lost
-- applies: profile=lab
-- match: oracle=differential kind=affected-rows skeleton="UPDATE i1.i2 SET i3 = INTEGER" types="" shows="fewer rows" limit="none"
-- answers: 57ab9a67365e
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
UPDATE ${schema}.t SET c = 0;
