-- goldeneye case 1
-- finding: GE-bf448a45   oracle: differential   kind: affected-rows
-- known: https://example.org/write-done-twice
-- reason: the mutant write-done-twice
-- applies: profile=lab
-- match: oracle=differential kind=affected-rows skeleton="UPDATE i1.i2 SET i3 = INTEGER" types="" shows="more rows"
-- answers: 212dd33d60d3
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
