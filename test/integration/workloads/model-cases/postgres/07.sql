-- goldeneye case 1
-- features: checked-writes, commit, default-value, delete, duplicate-rows, identical-write, insert, insert-select, integrity-checks, literal, parameter, read-elsewhere, repetition, returning, table-replaced, type-double, type-float, type-integer
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session a
-- @expect ok
CREATE TABLE IF NOT EXISTS t0 (c2 REAL DEFAULT '3.5'::REAL, c3 REAL, c4 INTEGER DEFAULT 1, c5 DOUBLE PRECISION DEFAULT '1.7976931348623157e308'::DOUBLE PRECISION);
INSERT INTO t0 (c2, c3, c4, c5) VALUES ('2.5'::REAL, '2.5'::REAL, 4, '0.1'::DOUBLE PRECISION), ('1.5'::REAL, NULL, 3, '0.1'::DOUBLE PRECISION), ('3.5'::REAL, '0.5'::REAL, 3, '1e22'::DOUBLE PRECISION), ('1.5'::REAL, '4.5'::REAL, 1, '-7.6'::DOUBLE PRECISION);
-- @session b
-- @delivery extended
INSERT INTO t0 (c2, c3, c5) SELECT s.c3 AS c2, s.c3 AS c3, NULL::DOUBLE PRECISION AS c5 FROM (SELECT c3, MAX(c4) AS c4 FROM t0 GROUP BY c3) AS s WHERE s.c3 IS NOT NULL ORDER BY s.c3;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0;
-- @delivery prepared
DELETE FROM t0 WHERE c3 <= '2.5'::REAL;
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0;
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c3, c2, c5, c4) SELECT COALESCE(s.c2, '0.5'::REAL) AS c3, s.c2 AS c2, s.c5 AS c5, s.c4 % 1 AS c4 FROM (VALUES ('7.5'::REAL, '4.5'::REAL, 2, '0.30000000000000004'::DOUBLE PRECISION), ('1.5'::REAL, '4.5'::REAL, 2, '9007199254740993'::DOUBLE PRECISION)) AS s(c2, c3, c4, c5) WHERE NOT (s.c3 NOT BETWEEN '4.5'::REAL AND s.c2 AND s.c2 = '1.5'::REAL) UNION ALL SELECT COALESCE(s.c2, '0.5'::REAL) AS c3, s.c2 AS c2, s.c5 AS c5, s.c4 % 1 AS c4 FROM (VALUES ('7.5'::REAL, '4.5'::REAL, 2, '0.30000000000000004'::DOUBLE PRECISION), ('1.5'::REAL, '4.5'::REAL, 2, '9007199254740993'::DOUBLE PRECISION)) AS s(c2, c3, c4, c5) RETURNING t0.c5;
-- @delivery pipeline results=binary
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c2, c3, c4) SELECT s.c3 AS c2, s.c3 AS c3, s.c4 % 1 AS c4 FROM t0 AS s RETURNING t0.c5, t0.c2, t0.c3, t0.c4;
-- @delivery extended
DROP TABLE t0;
-- @delivery prepared
CREATE TABLE t0 (c6 REAL DEFAULT '4.5'::REAL, c7 REAL, c8 INTEGER DEFAULT 0, c9 DOUBLE PRECISION DEFAULT '9007199254740993'::DOUBLE PRECISION);
-- @delivery extended params=binary
-- @params FLOAT '3.5', FLOAT NULL, INTEGER '4', DOUBLE NULL, FLOAT '0.5', FLOAT '2.5', INTEGER NULL, DOUBLE NULL
INSERT INTO t0 (c6, c7, c8, c9) VALUES ($1::REAL, $2::REAL, $3::INTEGER, $4::DOUBLE PRECISION), ($5::REAL, $6::REAL, $7::INTEGER, $8::DOUBLE PRECISION);
-- @delivery prepared params=binary
-- @params FLOAT '2.5', FLOAT '0.5', INTEGER NULL, DOUBLE NULL, FLOAT '1.5', FLOAT '2.5', DOUBLE '-2.40', FLOAT '1.5', FLOAT '0.5', DOUBLE NULL, FLOAT '0.5', DOUBLE NULL, FLOAT '0.5', DOUBLE NULL
INSERT INTO t0 (c6, c7, c8, c9) VALUES ($1::REAL, $2::REAL, $3::INTEGER, $4::DOUBLE PRECISION), ($5::REAL, $6::REAL, DEFAULT, $7::DOUBLE PRECISION), ($8::REAL, $9::REAL, DEFAULT, $10::DOUBLE PRECISION), (DEFAULT, $11::REAL, DEFAULT, $12::DOUBLE PRECISION), (DEFAULT, $13::REAL, DEFAULT, $14::DOUBLE PRECISION);
-- @delivery extended
-- @params FLOAT '2.5', FLOAT '0.5', INTEGER NULL, DOUBLE NULL, FLOAT '1.5', FLOAT '2.5', DOUBLE '-2.40', FLOAT '1.5', FLOAT '0.5', DOUBLE NULL, FLOAT '0.5', DOUBLE NULL, FLOAT '0.5', DOUBLE NULL
INSERT INTO t0 (c6, c7, c8, c9) VALUES ($1::REAL, $2::REAL, $3::INTEGER, $4::DOUBLE PRECISION), ($5::REAL, $6::REAL, DEFAULT, $7::DOUBLE PRECISION), ($8::REAL, $9::REAL, DEFAULT, $10::DOUBLE PRECISION), (DEFAULT, $11::REAL, DEFAULT, $12::DOUBLE PRECISION), (DEFAULT, $13::REAL, DEFAULT, $14::DOUBLE PRECISION);
-- @delivery pipeline
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended
INSERT INTO t0 (c6, c7, c8, c9) SELECT s.c6 AS c6, s.c7 AS c7, s.c8 AS c8, s.c9 AS c9 FROM (VALUES ('2.5'::REAL, '1.5'::REAL, 4, '0.1'::DOUBLE PRECISION), ('5.5'::REAL, '4.5'::REAL, 0, '1e22'::DOUBLE PRECISION), ('4.5'::REAL, '1.5'::REAL, 1, NULL::DOUBLE PRECISION), ('0.5'::REAL, '4.5'::REAL, NULL::INTEGER, 'inf'::DOUBLE PRECISION), ('3.5'::REAL, '4.5'::REAL, NULL::INTEGER, NULL::DOUBLE PRECISION), ('1.5'::REAL, '2.5'::REAL, 3, '2.2250738585072014e-308'::DOUBLE PRECISION), ('7.5'::REAL, '0.5'::REAL, 3, '0.0'::DOUBLE PRECISION)) AS s(c6, c7, c8, c9) WHERE s.c7 NOT BETWEEN '0.5'::REAL AND '4.5'::REAL UNION ALL SELECT s.c6 AS c6, s.c7 AS c7, s.c8 AS c8, s.c9 AS c9 FROM (VALUES ('2.5'::REAL, '1.5'::REAL, 4, '0.1'::DOUBLE PRECISION), ('5.5'::REAL, '4.5'::REAL, 0, '1e22'::DOUBLE PRECISION), ('4.5'::REAL, '1.5'::REAL, 1, NULL::DOUBLE PRECISION), ('0.5'::REAL, '4.5'::REAL, NULL::INTEGER, 'inf'::DOUBLE PRECISION), ('3.5'::REAL, '4.5'::REAL, NULL::INTEGER, NULL::DOUBLE PRECISION), ('1.5'::REAL, '2.5'::REAL, 3, '2.2250738585072014e-308'::DOUBLE PRECISION), ('7.5'::REAL, '0.5'::REAL, 3, '0.0'::DOUBLE PRECISION)) AS s(c6, c7, c8, c9);
-- @delivery extended
DELETE FROM t0;
-- @delivery prepared
COMMIT;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery prepared
INSERT INTO t0 (c6, c7, c8, c9) SELECT s.c6 AS c6, s.c7 AS c7, s.c8 + 3 AS c8, s.c9 AS c9 FROM t0 AS s;
INSERT INTO t0 (c6, c7, c8, c9) SELECT s.c6 AS c6, COALESCE(s.c7, '2.5'::REAL) AS c7, s.c8 AS c8, s.c9 AS c9 FROM (VALUES ('2.5'::REAL, NULL::REAL, 2, '0.0'::DOUBLE PRECISION), ('7.5'::REAL, '1.5'::REAL, 3, '1.83'::DOUBLE PRECISION), ('3.5'::REAL, '2.5'::REAL, 3, NULL::DOUBLE PRECISION), ('1.5'::REAL, '0.5'::REAL, 1, NULL::DOUBLE PRECISION), ('0.5'::REAL, '2.5'::REAL, NULL::INTEGER, '4.14'::DOUBLE PRECISION)) AS s(c6, c7, c8, c9) WHERE s.c6 IS NOT NULL AND s.c6 < '3.5'::REAL ORDER BY s.c6;
-- @compare rows=bag because no ORDER BY
SELECT c6, c7, c8, c9 FROM t0;
-- @delivery extended
-- @params FLOAT '4.5'
DELETE FROM t0 WHERE c7 <= $1::REAL;
-- @delivery pipeline results=binary
-- @compare rows=bag because no ORDER BY
SELECT c6, c7, c8, c9 FROM t0;
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c7, c8) SELECT s.c6 AS c7, s.c8 AS c8 FROM (SELECT c6, MAX(c8) AS c8 FROM t0 GROUP BY c6) AS s WHERE s.c6 IS NOT NULL AND s.c8 > 0 ORDER BY s.c6 RETURNING t0.c6, t0.c7, t0.c8, t0.c9;
INSERT INTO t0 (c6, c7, c8, c9) SELECT COALESCE(s.c7, NULL::REAL) AS c6, s.c7 AS c7, s.c8 AS c8, s.c9 AS c9 FROM (VALUES ('1.5'::REAL, '7.5'::REAL, 3, '-1.35'::DOUBLE PRECISION)) AS s(c6, c7, c8, c9) WHERE s.c7 IS NOT NULL ORDER BY s.c7;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c6, c7, c8, c9 FROM t0;
-- @delivery extended
INSERT INTO t0 (c6, c7, c8, c9) VALUES (NULL, '4.5'::REAL, NULL, '9007199254740993'::DOUBLE PRECISION), ('0.5'::REAL, NULL, 1, '9.70'::DOUBLE PRECISION), ('3.5'::REAL, '1.5'::REAL, 3, '1e22'::DOUBLE PRECISION), ('4.5'::REAL, '1.5'::REAL, 1, '0.29'::DOUBLE PRECISION), ('3.5'::REAL, '2.5'::REAL, 2, '-8.26'::DOUBLE PRECISION);
-- @delivery prepared
-- @compare rows=bag because RETURNING has no order
DELETE FROM t0 WHERE c7 NOT BETWEEN '0.5'::REAL AND '1.5'::REAL RETURNING t0.c8, t0.c6, t0.c7, t0.c9;
-- @delivery prepared
DELETE FROM t0 WHERE (c6 IS NOT DISTINCT FROM c7 AND c6 = '2.5'::REAL);
-- @delivery extended
-- @compare rows=bag because RETURNING has no order
DELETE FROM t0 WHERE c6 = '2.5'::REAL RETURNING t0.c9, t0.c6, t0.c7;
INSERT INTO t0 (c8, c9, c6, c7) SELECT s.c8 AS c8, s.c9 AS c9, s.c7 AS c6, s.c7 AS c7 FROM (VALUES (NULL::REAL, '1.5'::REAL, 1, '2.35'::DOUBLE PRECISION), ('2.5'::REAL, '7.5'::REAL, 0, 'nan'::DOUBLE PRECISION), ('3.5'::REAL, '5.5'::REAL, 1, '6.1'::DOUBLE PRECISION)) AS s(c6, c7, c8, c9) WHERE s.c7 IS NOT NULL ORDER BY s.c7;
COMMIT;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery prepared params=binary
-- @params FLOAT '2.5', FLOAT '2.5', INTEGER '1', DOUBLE '1e15'
INSERT INTO t0 (c6, c7, c8, c9) VALUES ($1::REAL, $2::REAL, $3::INTEGER, $4::DOUBLE PRECISION);
COMMIT;
-- @delivery prepared results=binary
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c6, c7) SELECT s.c7 AS c6, s.c7 AS c7 FROM (SELECT c7, MAX(c8) AS c8 FROM t0 GROUP BY c7) AS s WHERE s.c7 IS NOT NULL AND s.c8 IS DISTINCT FROM 4 ORDER BY s.c7 RETURNING t0.c6, t0.c7, t0.c8, t0.c9;
-- @delivery pipeline
-- @compare rows=bag because no ORDER BY
SELECT c6, c7, c8, c9 FROM t0;
-- @delivery pipeline
INSERT INTO t0 (c6, c7, c8, c9) SELECT s.c7 AS c6, COALESCE(s.c7, NULL::REAL) AS c7, CASE WHEN s.c8 = 4 THEN s.c8 ELSE NULL::INTEGER END AS c8, 'nan'::DOUBLE PRECISION AS c9 FROM (SELECT c7, MAX(c8) AS c8 FROM t0 GROUP BY c7) AS s WHERE s.c7 IS NOT NULL AND (s.c7 IN ('0.5'::REAL, '4.5'::REAL) OR s.c8 = 4) ORDER BY s.c7;
-- @delivery prepared
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c6, c7, c8, c9) SELECT s.c6 AS c6, s.c7 AS c7, s.c8 AS c8, s.c9 AS c9 FROM (VALUES ('0.5'::REAL, '2.5'::REAL, 0, NULL::DOUBLE PRECISION), ('4.5'::REAL, '7.5'::REAL, NULL::INTEGER, 'inf'::DOUBLE PRECISION), (NULL::REAL, '1.5'::REAL, NULL::INTEGER, '-3.10'::DOUBLE PRECISION), ('1.5'::REAL, '5.5'::REAL, 3, '-2.63'::DOUBLE PRECISION)) AS s(c6, c7, c8, c9) WHERE s.c7 IS NOT NULL ORDER BY s.c7 RETURNING t0.c8, t0.c7;
COMMIT;
-- @delivery prepared
-- @params FLOAT NULL, FLOAT NULL, INTEGER '4', DOUBLE '-6.0', FLOAT '4.5', FLOAT '1.5', INTEGER '3', DOUBLE '5e-324', FLOAT '3.5', FLOAT '1.5', INTEGER NULL, DOUBLE '-10.28', FLOAT '3.5', FLOAT '2.5', INTEGER '3', DOUBLE '1.7976931348623157e308', FLOAT '3.5', FLOAT '2.5', INTEGER NULL, DOUBLE '7.33'
INSERT INTO t0 (c6, c7, c8, c9) VALUES ($1::REAL, $2::REAL, $3::INTEGER, $4::DOUBLE PRECISION), ($5::REAL, $6::REAL, $7::INTEGER, $8::DOUBLE PRECISION), ($9::REAL, $10::REAL, $11::INTEGER, $12::DOUBLE PRECISION), ($13::REAL, $14::REAL, $15::INTEGER, $16::DOUBLE PRECISION), ($17::REAL, $18::REAL, $19::INTEGER, $20::DOUBLE PRECISION);
-- @delivery pipeline results=binary
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c6, c7) SELECT s.c6 AS c6, COALESCE(s.c6, '4.5'::REAL) AS c7 FROM (SELECT c6, MAX(c8) AS c8 FROM t0 WHERE t0.c9 IS NULL GROUP BY c6) AS s WHERE s.c6 IS NOT NULL ORDER BY s.c6 RETURNING t0.c6, t0.c7;
-- @delivery extended
INSERT INTO t0 (c7, c9, c8, c6) SELECT '3.5'::REAL AS c7, '1.7976931348623157e308'::DOUBLE PRECISION AS c9, s.c8 AS c8, '3.5'::REAL AS c6 FROM (SELECT c8 FROM t0 WHERE t0.c8 <> 3 GROUP BY c8) AS s WHERE s.c8 IS NOT NULL AND (s.c8 IS DISTINCT FROM s.c8 AND s.c8 IN (2, 2)) ORDER BY s.c8;
-- @session a
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c6, c7, c8, c9 FROM t0;
-- @session b
-- @delivery prepared
DELETE FROM t0 WHERE (c8 BETWEEN 3 AND c8 OR c7 <> '0.5'::REAL);
-- @delivery extended results=binary fetch=7
-- @compare rows=bag because no ORDER BY
SELECT c6, c7, c8, c9 FROM t0 WHERE c8 > 0;
-- @compare rows=bag because no ORDER BY
SELECT c6, c7, c8, c9 FROM t0;
