-- goldeneye case 1
-- features: checked-writes, commit, duplicate-rows, filter, insert, integrity-checks, literal, on-conflict-update, parameter, read-elsewhere, reconnect, rollback, session-changes, type-integer
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session c
-- @session a
-- @delivery extended
-- @expect ok
CREATE TABLE t0 (c2 INTEGER, c3 INTEGER);
-- @delivery extended
-- @params INTEGER '0', INTEGER '3', INTEGER '4', INTEGER '3', INTEGER '4', INTEGER NULL
INSERT INTO t0 (c2, c3) VALUES ($1::INTEGER, $2::INTEGER), ($3::INTEGER, $4::INTEGER), ($5::INTEGER, $6::INTEGER);
CREATE TABLE t4 (c6 INTEGER, c7 INTEGER);
-- @session c
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @delivery prepared
INSERT INTO t4 (c6, c7) VALUES (4, NULL), (4, NULL), (0, 4), (2, 3), (4, NULL);
-- @delivery prepared
-- @params INTEGER '3', INTEGER '2', INTEGER '3', INTEGER '1', INTEGER '0', INTEGER '1', INTEGER '3', INTEGER '1'
INSERT INTO t4 (c6, c7) VALUES ($1::INTEGER, $2::INTEGER), ($3::INTEGER, $4::INTEGER), ($5::INTEGER, $6::INTEGER), ($7::INTEGER, $8::INTEGER);
-- @delivery prepared
ROLLBACK;
-- @session b
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
ROLLBACK;
-- @may-reject
CREATE TEMPORARY TABLE own8 AS SELECT 1 AS x;
-- @close b
-- @open b
-- @delivery prepared fetch=2
-- @may-reject
-- @compare rows=bag because no ORDER BY
SELECT x FROM own8;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0;
-- @session c
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @delivery extended
INSERT INTO t0 (c2, c3) VALUES (0, 0), (0, NULL), (0, NULL), (3, 4);
-- @delivery extended
-- @params INTEGER '0', INTEGER '0', INTEGER '4', INTEGER '4', INTEGER '0'
INSERT INTO t4 (c7) VALUES ($1::INTEGER), ($2::INTEGER), ($3::INTEGER), ($4::INTEGER), ($5::INTEGER);
-- @session a
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @delivery pipeline
COMMIT;
-- @session c
-- @compare rows=bag because no ORDER BY
SELECT c6, c7 FROM t4 WHERE c6 > 2;
INSERT INTO t4 (c7) VALUES (2), (2);
-- @session a
-- @delivery extended results=binary fetch=30
-- @compare rows=bag because no ORDER BY
SELECT c6, c7 FROM t4 WHERE (t4.c6 < 3 OR t4.c7 IS NULL);
-- @session b
-- @delivery prepared
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @session c
-- @delivery extended results=binary params=binary
-- @params INTEGER '3'
-- @compare rows=bag because no ORDER BY
SELECT c6, c7 FROM t4 WHERE c6 > $1::INTEGER;
ROLLBACK;
-- @session b
-- @delivery prepared
-- @params INTEGER '4', INTEGER '4'
INSERT INTO t4 (c6, c7) VALUES ($1::INTEGER, $2::INTEGER);
-- @session c
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT c6, c7 FROM t4 WHERE c6 NOT BETWEEN 4 AND c7;
-- @session b
-- @delivery extended
COMMIT;
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0;
-- @compare rows=bag because no ORDER BY
SELECT c6, c7 FROM t4;
