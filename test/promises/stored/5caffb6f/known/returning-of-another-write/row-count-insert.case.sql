-- goldeneye case 1
-- finding: GE-3b9a3db2   oracle: differential   kind: row-count
-- @repeat 149
-- known: https://example.org/returning-of-another-write
-- reason: the mutant returning-of-another-write
-- applies: profile=lab
-- match: oracle=differential kind=row-count skeleton="INSERT INTO i1.i2 VALUES (INTEGER) RETURNING i3" types="BIGINT, INTEGER" shows="more rows"
-- answers: 274d0b01aef0
-- @session home
-- @node leader
-- @session clock
-- @session s1
-- @session s2
-- @session s3
-- @session s4
-- @session s5
-- @session s6
-- @session r
-- @session home
CREATE TABLE ${schema}.keyed (k BIGINT PRIMARY KEY, v INTEGER NOT NULL);
CREATE TABLE ${schema}.plain (k BIGINT, v INTEGER NOT NULL);
CREATE TABLE ${schema}.counters (k INTEGER, n INTEGER);
INSERT INTO ${schema}.counters VALUES (0, 0), (1, 0), (2, 0), (3, 0);
-- @close home
-- @session s6
INSERT INTO ${schema}.plain VALUES (6000000, 6) RETURNING k, v;
