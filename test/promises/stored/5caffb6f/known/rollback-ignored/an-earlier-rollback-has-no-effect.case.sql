-- goldeneye case 1
-- finding: GE-b8f10929   oracle: total-stays   kind: invariant
-- from: rollbacks seed=1 index=0
-- known: https://example.org/rollback-ignored
-- reason: the mutant rollback-ignored
-- applies: profile=lab
-- match: oracle=total-stays kind=invariant skeleton="SELECT sum(i1)::INTEGER FROM i2" types="INTEGER" shows="a rollback changed the total" cause="an earlier ROLLBACK has no effect"
-- answers: 1dc508d4bb2a
-- @session a
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (1);
BEGIN;
-- @expect ok
UPDATE t SET n = 0;
ROLLBACK;
SELECT sum(n)::INTEGER AS total FROM t;
