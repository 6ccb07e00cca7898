-- goldeneye case 1
-- features: bad-parameter-in-transaction, check, checked-writes, commit, copy-in, copy-in-binary, copy-in-text, drop-object, integrity-checks, literal, parameter, sequence, type-integer, update-from, update-tuple, user-type, write-many
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session a
-- @delivery pipeline
-- @spelling quote:t0 lower-keywords
-- @expect ok
CREATE TABLE IF NOT EXISTS t0 (c2 INTEGER PRIMARY KEY, c3 INTEGER, c4 INTEGER CHECK (c4 <> 1000000));
-- @delivery extended
-- @spelling upper:c4 block-comment
-- @params INTEGER '0', INTEGER '0', INTEGER '1', INTEGER '1', INTEGER '4', INTEGER '0', INTEGER '2', INTEGER '4', INTEGER '3'
INSERT INTO t0 (c2, c3, c4) VALUES ($1::INTEGER, $2::INTEGER, $3::INTEGER), ($4::INTEGER, $5::INTEGER, $6::INTEGER), ($7::INTEGER, $8::INTEGER, $9::INTEGER);
INSERT INTO t0 (c2, c3, c4) SELECT (i)::INTEGER AS c2, CASE WHEN i = 2166 THEN 3 WHEN i % 128 < 64 THEN NULL::INTEGER ELSE 0 END AS c3, CASE WHEN i < 1143 THEN NULL::INTEGER ELSE NULL::INTEGER END AS c4 FROM generate_series(120, 2166) AS r(i);
-- @delivery extended
-- @spelling quote:c8 quote:c9 block-comment
CREATE TABLE t5 (c7 INTEGER PRIMARY KEY, c8 INTEGER CHECK (c8 <> 1000000), c9 INTEGER);
-- @delivery prepared
INSERT INTO t5 (c7, c8, c9) VALUES (0, NULL, 9), (1, NULL, 2), (2, NULL, 2147483647), (3, 0, -2147483648), (4, NULL, 2147483647);
-- @spelling upper:c9 upper:c8 quote:c7 lower-keywords
UPDATE t5 SET (c9, c8) = (s.c9, s.c8) FROM t5 AS s WHERE t5.c7 = s.c7 AND NOT (t5.c8 < 1 AND t5.c8 IS NOT DISTINCT FROM s.c7);
-- @session b
CREATE TYPE type10 AS ENUM ('two words');
-- @session a
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS type10) AS x FROM (VALUES ('two words')) AS v(s)) AS typed;
-- @session b
-- @delivery extended
DROP TYPE type10 RESTRICT;
-- @session a
-- @delivery extended
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
COPY t5 (c7, c8, c9) FROM STDIN (FORMAT text);
\.
-- @spelling quote:t5 lower-keywords block-comment
-- @compare rows=bag because no ORDER BY
SELECT c7, c8, c9 FROM t5 WHERE (c8 >= 3 OR c7 > 0);
-- @spelling lower-keywords
COMMIT;
-- @session b
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery prepared
SELECT count(*) AS row_count FROM t0;
-- @delivery extended
-- @spelling lower-keywords block-comment
-- @params BIGINT '1e'
SELECT $1::BIGINT AS x;
-- @delivery extended
-- @spelling lower-keywords
COMMIT;
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, SUM(c2) AS sum_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, COUNT(c4) AS count_2, MIN(c4) AS min_2, MAX(c4) AS max_2, SUM(c4) AS sum_2 FROM t0;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
UPDATE t5 SET c8 = CASE WHEN s.c8 >= 1 THEN s.c7 ELSE 2 END FROM t5 AS s WHERE t5.c7 = s.c7;
-- @data hex 5047434f50590aff0d0a0000000000000000000003000000040000000300000004000000040000000400000001000300000004000000040000000400000000ffffffffffff
COPY t0 (c2, c3, c4) FROM STDIN (FORMAT binary);
-- @delivery prepared results=binary params=binary
-- @spelling block-comment
-- @params INTEGER 'x'
SELECT $1::INTEGER AS x;
-- @delivery prepared
-- @spelling quote:c7 quote:c8 quote:c9
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c7) AS count_0, MIN(c7) AS min_0, MAX(c7) AS max_0, SUM(c7) AS sum_0, COUNT(c8) AS count_1, MIN(c8) AS min_1, MAX(c8) AS max_1, SUM(c8) AS sum_1, COUNT(c9) AS count_2, MIN(c9) AS min_2, MAX(c9) AS max_2 FROM t5;
-- @spelling lower-keywords
COMMIT;
-- @delivery extended fetch=30
-- @spelling quote:c7 quote:c8 quote:c9
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c7) AS count_0, MIN(c7) AS min_0, MAX(c7) AS max_0, SUM(c7) AS sum_0, COUNT(c8) AS count_1, MIN(c8) AS min_1, MAX(c8) AS max_1, SUM(c8) AS sum_1, COUNT(c9) AS count_2, MIN(c9) AS min_2, MAX(c9) AS max_2 FROM t5;
COPY t0 (c2, c3, c4) FROM STDIN (FORMAT text);
5	\N	0
6	0	1
\.
CREATE SEQUENCE sequence11 MINVALUE 0 MAXVALUE 6 CYCLE;
-- @delivery extended results=binary fetch=2
-- @spelling block-comment
-- @compare rows=ordered because at most one row
SELECT nextval('sequence11') AS x, currval('sequence11') AS y;
-- @delivery extended
DROP SEQUENCE sequence11;
-- @delivery extended results=binary fetch=2
-- @spelling quote:c7 quote:c8 quote:c9
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c7) AS count_0, MIN(c7) AS min_0, MAX(c7) AS max_0, SUM(c7) AS sum_0, COUNT(c8) AS count_1, MIN(c8) AS min_1, MAX(c8) AS max_1, SUM(c8) AS sum_1, COUNT(c9) AS count_2, MIN(c9) AS min_2, MAX(c9) AS max_2 FROM t5;
-- @delivery prepared
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, SUM(c2) AS sum_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, COUNT(c4) AS count_2, MIN(c4) AS min_2, MAX(c4) AS max_2, SUM(c4) AS sum_2 FROM t0;
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT c3 FROM t0 WHERE c2 = 0;
-- @spelling quote:c7 quote:c8 quote:c9
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c7) AS count_0, MIN(c7) AS min_0, MAX(c7) AS max_0, SUM(c7) AS sum_0, COUNT(c8) AS count_1, MIN(c8) AS min_1, MAX(c8) AS max_1, SUM(c8) AS sum_1, COUNT(c9) AS count_2, MIN(c9) AS min_2, MAX(c9) AS max_2 FROM t5;
-- @delivery prepared params=binary fetch=30
-- @params INTEGER '0'
-- @compare rows=bag because no ORDER BY
SELECT c7, c8, c9 FROM t5 WHERE c7 <= $1::INTEGER;
