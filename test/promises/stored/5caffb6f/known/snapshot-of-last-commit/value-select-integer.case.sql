-- goldeneye case 1
-- finding: GE-1b19c593   oracle: differential   kind: value
-- known: https://example.org/snapshot-of-last-commit
-- reason: the mutant snapshot-of-last-commit
-- applies: profile=lab
-- match: oracle=differential kind=value skeleton="SELECT i1 FROM i2.i3" types="INTEGER" shows="INTEGER: another number"
-- answers: 4e338b18dfc3
-- @session a
CREATE TABLE ${schema}.t (c INTEGER);
INSERT INTO ${schema}.t VALUES (0);
BEGIN;
SELECT 0 FROM ${schema}.t;
COMMIT;
-- @session b
UPDATE ${schema}.t SET c = 1;
-- @session a
BEGIN;
SELECT c FROM ${schema}.t;
