-- goldeneye case 1
-- features: bad-parameter-in-transaction, check, checked-writes, commit, concurrent-writers, foreign-key, integrity-checks, literal, on-conflict-update, rollback, type-bigint, type-date, type-double, type-float, type-integer, type-smallint, type-timestamp
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session a
-- @delivery extended
-- @spelling quote:t0 quote:c2 quote:c4 quote:c5 quote:c6 quote:c7 leading-comment line-comment
-- @expect ok
CREATE TABLE t0 (c2 INTEGER PRIMARY KEY CHECK (c2 <> 1000000), c3 INTEGER, c4 REAL, c5 DOUBLE PRECISION, c6 INTEGER, c7 INTEGER, CHECK (c7 <> 1000000), CONSTRAINT k8 CHECK (c3 <> 1000000));
INSERT INTO t0 (c2, c3, c4, c5, c6, c7) VALUES (0, 0, NULL, '-7.58'::DOUBLE PRECISION, 4, 4), (1, 2, NULL, '1.7976931348623157e308'::DOUBLE PRECISION, 4, 1), (2, 0, '8.73'::REAL, '9007199254740993'::DOUBLE PRECISION, 4, 3), (3, 1, '1.1754944e-38'::REAL, '1e15'::DOUBLE PRECISION, 1, NULL), (4, 1, NULL, '3.93'::DOUBLE PRECISION, 0, 1);
CREATE TABLE t9 (c11 INTEGER CHECK (c11 <> 1000000), c12 BIGINT, c13 INTEGER REFERENCES t0 (c2), c14 DATE, c15 SMALLINT, c16 TIMESTAMP);
INSERT INTO t9 (c11, c12, c13, c14, c15, c16) VALUES ('0'::INTEGER, NULL, NULL, '0044-03-15 (BC)'::DATE, '1'::SMALLINT, '9999-12-31 23:59:59.999999'::TIMESTAMP), ('0'::INTEGER, '-9223372036854775808'::BIGINT, '3'::INTEGER, '-infinity'::DATE, '6'::SMALLINT, '2011-03-15 22:08:26.359961'::TIMESTAMP), ('0'::INTEGER, '1'::BIGINT, '0'::INTEGER, '2046-07-17'::DATE, NULL, '-infinity'::TIMESTAMP), ('4'::INTEGER, '9007199254740993'::BIGINT, NULL, '-infinity'::DATE, '32767'::SMALLINT, NULL), ('4'::INTEGER, '3'::BIGINT, '0'::INTEGER, NULL, NULL, NULL);
-- @spelling quote:w17 quote:k leading-comment block-comment
CREATE TABLE w17 (k INTEGER PRIMARY KEY, n INTEGER);
-- @spelling quote:w17 leading-comment block-comment line-comment
INSERT INTO w17 VALUES (0, 0);
-- @delivery pipeline
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @session b
-- @delivery extended
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended results=binary
SELECT count(*) AS row_count FROM t0;
-- @session a
-- @expect ok
INSERT INTO w17 VALUES (1, 1);
-- @delivery extended
COMMIT;
-- @session b
-- @spelling upper:w17 block-comment line-comment
-- @waits
-- @expect constraint
INSERT INTO w17 VALUES (1, 10);
COMMIT;
-- @compare rows=bag because no ORDER BY
SELECT k, n FROM w17;
-- @session a
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @delivery prepared params=binary fetch=7
-- @params INTEGER 'x'
SELECT $1::INTEGER AS x;
COMMIT;
-- @delivery prepared results=binary fetch=2
-- @spelling quote:c4 quote:c5 quote:c7 leading-comment
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7 FROM t0;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @session b
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery prepared results=binary fetch=7
SELECT count(*) AS row_count FROM t0;
-- @delivery prepared
-- @spelling leading-comment
-- @params BOOLEAN 'perhaps'
SELECT $1::BOOLEAN AS x;
COMMIT;
-- @delivery prepared fetch=30
-- @spelling quote:c4 quote:c5 quote:c7 leading-comment
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7 FROM t0;
-- @session a
-- @delivery extended
-- @spelling leading-comment
-- @params BOOLEAN 'perhaps'
SELECT $1::BOOLEAN AS x;
COMMIT;
-- @spelling quote:c11 quote:c12 quote:c15 leading-comment
-- @compare rows=bag because no ORDER BY
SELECT c11, c12, c13, c14, c15, c16 FROM t9;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended fetch=30
SELECT count(*) AS row_count FROM t0;
-- @delivery pipeline
-- @spelling leading-comment block-comment line-comment
INSERT INTO t9 DEFAULT VALUES;
-- @session b
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @session a
COMMIT;
-- @session b
ROLLBACK;
-- @spelling quote:c4 quote:c5 quote:c7 leading-comment
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7 FROM t0;
-- @compare rows=bag because no ORDER BY
SELECT c4, c6, c7, c5 FROM t0 WHERE c2 IN (6, 5, 7);
-- @delivery prepared results=binary
-- @spelling quote:c11 quote:c12 quote:c15 leading-comment
-- @compare rows=bag because no ORDER BY
SELECT c11, c12, c13, c14, c15, c16 FROM t9;
