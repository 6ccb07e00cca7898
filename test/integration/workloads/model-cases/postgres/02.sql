-- goldeneye case 1
-- features: bad-parameter-in-transaction, checked-writes, commit, delete, dependent-object, drop-object, insert, integrity-checks, literal, parameter, read-elsewhere, rename-object, returning, rollback, sequence, subquery, type-date, type-integer, view, write-beside-snapshot
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session a
-- @expect ok
CREATE TABLE t0 (c2 INTEGER PRIMARY KEY, c3 DATE, c4 DATE);
-- @session b
-- @delivery pipeline
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery prepared
SELECT count(*) AS row_count FROM t0;
-- @delivery extended params=binary
-- @params INTEGER 'x'
SELECT $1::INTEGER AS x;
-- @delivery extended
ROLLBACK;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
-- @session a
-- @delivery prepared
CREATE SEQUENCE sequence5 INCREMENT BY 2 MINVALUE -2 MAXVALUE 6 CYCLE;
-- @delivery prepared results=binary
-- @compare rows=ordered because at most one row
SELECT nextval('sequence5') AS x, currval('sequence5') AS y;
CREATE SEQUENCE sequence6 MINVALUE 0 MAXVALUE 6 CYCLE START WITH 4;
-- @delivery extended
-- @compare rows=ordered because at most one row
SELECT max(nextval('sequence6')) AS x FROM generate_series(0::BIGINT, 1) AS r(i);
-- @session b
INSERT INTO t0 (c2, c3, c4) VALUES (0, '2000-01-04'::DATE, '2000-01-04'::DATE);
-- @session a
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
-- @session b
DROP SEQUENCE sequence6 RESTRICT;
-- @session a
-- @delivery prepared results=binary fetch=7
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
-- @session b
-- @delivery pipeline
CREATE VIEW view7 AS SELECT * FROM (SELECT CAST(i AS INTEGER) AS k FROM generate_series(0::BIGINT, 4) AS r(i)) AS numbers;
-- @delivery pipeline results=binary
-- @compare rows=bag because no ORDER BY
SELECT * FROM view7;
ALTER VIEW view7 RENAME TO view8;
-- @compare rows=bag because no ORDER BY
SELECT * FROM view7;
-- @delivery extended
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended results=binary
SELECT count(*) AS row_count FROM t0;
-- @delivery prepared fetch=7
-- @params INTEGER 'x'
SELECT $1::INTEGER AS x;
-- @delivery prepared
ROLLBACK;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
-- @session a
-- @compare rows=ordered because at most one row
SELECT nextval('sequence5') AS x, currval('sequence5') AS y;
CREATE TABLE dependent9 (k INTEGER, v BIGINT DEFAULT nextval('sequence5'));
INSERT INTO dependent9 (k) VALUES (2), (3);
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT * FROM dependent9;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended
SELECT count(*) AS row_count FROM t0;
INSERT INTO t0 (c2, c3, c4) VALUES (1, DEFAULT, DEFAULT), (2, '2000-01-03'::DATE, DEFAULT), (3, '2000-01-01'::DATE, '2000-01-04'::DATE), (4, '2000-01-01'::DATE, DEFAULT);
-- @session a
-- @delivery extended
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @session b
INSERT INTO t0 (c2, c3, c4) VALUES (2, '2000-01-03'::DATE, '2000-01-05'::DATE);
-- @delivery pipeline
COMMIT;
-- @delivery prepared results=binary params=binary
-- @params DATE '2000-01-05', DATE '2000-01-02', INTEGER '5', DATE '2000-01-05', DATE '2000-01-05', INTEGER '6', DATE '2000-01-01', DATE NULL, INTEGER '7', DATE '2000-01-04', DATE NULL, INTEGER '8'
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c3, c4, c2) VALUES ($1::DATE, $2::DATE, $3::INTEGER), ($4::DATE, $5::DATE, $6::INTEGER), ($7::DATE, $8::DATE, $9::INTEGER), ($10::DATE, $11::DATE, $12::INTEGER) RETURNING t0.c2, t0.c3, t0.c4;
-- @delivery pipeline
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @delivery extended
-- @compare rows=bag because RETURNING has no order
DELETE FROM t0 WHERE EXISTS (SELECT q.c2 FROM t0 AS q WHERE q.c2 = t0.c2 AND q.c2 < t0.c2) RETURNING t0.c2;
-- @delivery extended
COMMIT;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery prepared results=binary
SELECT count(*) AS row_count FROM t0;
COMMIT;
-- @session a
COMMIT;
-- @session b
-- @delivery prepared fetch=7
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
-- @delivery prepared results=binary fetch=30
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0 WHERE c2 IN (4, 1, 7, 6, 5);
-- @compare rows=bag because no ORDER BY
SELECT * FROM view8;
