-- goldeneye case 1
-- features: checked-writes, commit, insert, integrity-checks, invalid-row, literal, merge, null-order, parameter, read-elsewhere, returning, rollback, subquery, target-alias, type-decimal, type-double, type-integer, type-varchar, update, write-beside-snapshot
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session c
-- @session a
-- @delivery prepared
-- @expect ok
CREATE TABLE t0 (c2 VARCHAR COLLATE "C", c3 DOUBLE PRECISION, c4 INTEGER, c5 DECIMAL(18,2) PRIMARY KEY);
INSERT INTO t0 (c2, c3, c4, c5) VALUES (NULL, '9007199254740993'::DOUBLE PRECISION, 2, 0.25), (''::VARCHAR, '1e22'::DOUBLE PRECISION, 4, 1.25), ('ab'::VARCHAR, '-3.97'::DOUBLE PRECISION, 1, 2.25), (''::VARCHAR, '6.0'::DOUBLE PRECISION, NULL, 3.25), ('ab'::VARCHAR, 'nan'::DOUBLE PRECISION, 4, 4.25);
CREATE TABLE t6 (c8 INTEGER PRIMARY KEY, c9 INTEGER);
-- @delivery prepared params=binary
-- @params INTEGER '0', INTEGER '0', INTEGER '1', INTEGER '4', INTEGER '2', INTEGER '1', INTEGER '3', INTEGER '4', INTEGER '4', INTEGER '4'
INSERT INTO t6 (c8, c9) VALUES ($1::INTEGER, $2::INTEGER), ($3::INTEGER, $4::INTEGER), ($5::INTEGER, $6::INTEGER), ($7::INTEGER, $8::INTEGER), ($9::INTEGER, $10::INTEGER);
-- @delivery extended
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @delivery prepared params=binary
-- @params INTEGER '1', INTEGER '2'
UPDATE t0 AS x SET c2 = c2, c4 = (SELECT MAX(q.c9) AS m FROM t6 AS q WHERE q.c8 = x.c4) WHERE x.c4 IN ($1::INTEGER, $2::INTEGER);
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0 WHERE c5 = 1.25;
INSERT INTO t0 AS x (c4, c2, c5, c3) VALUES (1, 'a long shared prefix 3'::VARCHAR, 5.25, '6.77'::DOUBLE PRECISION);
-- @delivery prepared
ROLLBACK;
-- @session c
MERGE INTO t6 AS x USING (VALUES (5, NULL::INTEGER), (3, 4), (1, 3), (2, 3), (4, NULL::INTEGER), (0, 1), (7, 1)) AS s(c8, c9) ON x.c8 = s.c8 WHEN MATCHED AND x.c8 <> 1 THEN DELETE WHEN MATCHED THEN UPDATE SET c9 = s.c9;
-- @session a
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @delivery prepared
-- @params DECIMAL(18,2) '0.25', DECIMAL(18,2) '3.25'
MERGE INTO t0 AS x USING (VALUES ('ab'::VARCHAR, '-9.25'::DOUBLE PRECISION, 3, '0.25'::DECIMAL(18,2)), (''::VARCHAR, '-4.4'::DOUBLE PRECISION, 2, '2.25'::DECIMAL(18,2)), (''::VARCHAR, NULL::DOUBLE PRECISION, NULL::INTEGER, '6.25'::DECIMAL(18,2)), (NULL::VARCHAR, '-7.56'::DOUBLE PRECISION, 1, '1.25'::DECIMAL(18,2)), ('ab'::VARCHAR, '2.56'::DOUBLE PRECISION, 4, '3.25'::DECIMAL(18,2))) AS s(c2, c3, c4, c5) ON x.c5 = s.c5 WHEN MATCHED THEN UPDATE SET c2 = CASE WHEN s.c5 NOT IN ($1::DECIMAL(18,2), $2::DECIMAL(18,2)) THEN s.c2 ELSE ''::VARCHAR END, c3 = s.c3;
INSERT INTO t6 (c8, c9) VALUES (5, 3), (0, 0), (6, NULL);
-- @delivery prepared
COMMIT;
UPDATE t6 AS x SET c9 = c9 + 2 WHERE x.c9 <= ALL (SELECT q.c9 FROM t6 AS q WHERE q.c8 = x.c8);
-- @delivery prepared
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @session c
-- @delivery prepared
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @session a
-- @delivery prepared
-- @compare rows=ordered because ORDER BY is total
SELECT c2, c5, c4 FROM t0 ORDER BY c2 desc NULLS LAST, c5 desc NULLS LAST, c4 desc NULLS LAST LIMIT 40;
-- @session b
-- @compare rows=ordered because ORDER BY is total
SELECT c4, c2, c5 FROM t0 ORDER BY c4, c2, c5 desc NULLS LAST LIMIT 40;
-- @session a
-- @compare rows=ordered because ORDER BY is total
SELECT c4, c5, c2 FROM t0 ORDER BY c4 desc NULLS LAST, c5 desc NULLS LAST, c2 LIMIT 40;
-- @delivery extended
COMMIT;
-- @compare rows=bag because RETURNING has no order
UPDATE t6 SET c9 = c9 + 1 WHERE t6.c9 NOT IN (SELECT q.c4 FROM t0 AS q WHERE q.c2 = 'ab'::VARCHAR) RETURNING t6.c8, t6.c9;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c8, c9 FROM t6 WHERE c8 <= 4;
-- @delivery extended
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended results=binary
SELECT count(*) AS row_count FROM t0;
COMMIT;
INSERT INTO t0 AS x (c2, c3, c4, c5) VALUES ('ab'::VARCHAR, '8.97'::DOUBLE PRECISION, 3, 6.25), (NULL, NULL, 0, 7.25), (NULL, '0.1'::DOUBLE PRECISION, 4, 8.25), (''::VARCHAR, '-7.73'::DOUBLE PRECISION, 2, 9.25);
-- @delivery extended params=binary fetch=30
-- @params DECIMAL(18,2) '3.25', DECIMAL(18,2) '2.25', DECIMAL(18,2) '1.25', DECIMAL(18,2) '4.25', DECIMAL(18,2) '0.25'
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0 WHERE c5 IN ($1::DECIMAL(18,2), $2::DECIMAL(18,2), $3::DECIMAL(18,2), $4::DECIMAL(18,2), $5::DECIMAL(18,2));
-- @delivery extended
UPDATE t6 AS x SET c9 = c9 + 1;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c8, c9 FROM t6;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @delivery prepared
-- @compare rows=bag because RETURNING has no order
UPDATE t6 SET c9 = (SELECT MIN(q.c9) AS m FROM t6 AS q WHERE q.c9 >= 3) WHERE t6.c9 <= ALL (SELECT q.c4 FROM t0 AS q WHERE q.c5 IS NOT NULL) RETURNING t6.c8, t6.c9;
-- @session b
-- @delivery extended results=binary params=binary
-- @params INTEGER '4', INTEGER '5'
-- @compare rows=bag because no ORDER BY
SELECT c8, c9 FROM t6 WHERE c8 IN ($1::INTEGER, $2::INTEGER);
-- @session a
-- @delivery extended
-- @params VARCHAR 'a long shared prefix 3', DECIMAL(18,2) '2.25'
MERGE INTO t0 AS x USING (VALUES ('ab'::VARCHAR, '9007199254740993'::DOUBLE PRECISION, 0, '1.25'::DECIMAL(18,2)), ('a long shared prefix 3'::VARCHAR, '1.48'::DOUBLE PRECISION, 1, '6.25'::DECIMAL(18,2))) AS s(c2, c3, c4, c5) ON x.c5 = s.c5 WHEN MATCHED AND (s.c2 < $1::VARCHAR AND s.c5 > $2::DECIMAL(18,2)) THEN UPDATE SET c3 = s.c3, c2 = s.c2, c4 = COALESCE(s.c4, 4) WHEN MATCHED THEN UPDATE SET c4 = COALESCE(s.c4, 2), c3 = s.c3;
-- @delivery extended
-- @params INTEGER '1'
MERGE INTO t0 AS x USING (VALUES ('ab'::VARCHAR, NULL::DOUBLE PRECISION, NULL::INTEGER, '5.25'::DECIMAL(18,2)), ('ab'::VARCHAR, '9.1'::DOUBLE PRECISION, 0, '1.25'::DECIMAL(18,2)), ('a long shared prefix 4'::VARCHAR, '-6.53'::DOUBLE PRECISION, 3, '6.25'::DECIMAL(18,2)), ('ab'::VARCHAR, '-8.52'::DOUBLE PRECISION, 0, '2.25'::DECIMAL(18,2))) AS s(c2, c3, c4, c5) ON x.c5 = s.c5 WHEN NOT MATCHED THEN INSERT (c5) VALUES (s.c5) WHEN MATCHED THEN UPDATE SET c4 = CASE WHEN s.c4 IS NOT DISTINCT FROM $1::INTEGER THEN s.c4 ELSE NULL::INTEGER END, c2 = DEFAULT, c3 = s.c3;
-- @delivery extended
-- @compare rows=ordered because ORDER BY is total
SELECT c8, c9 FROM t6 ORDER BY c8, c9 LIMIT 40;
COMMIT;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended results=binary
SELECT count(*) AS row_count FROM t0;
ROLLBACK;
-- @session c
-- @delivery extended
COMMIT;
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0;
-- @delivery prepared
-- @params DECIMAL(18,2) '6.25'
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0 WHERE c5 = $1::DECIMAL(18,2);
-- @delivery extended fetch=30
-- @compare rows=bag because no ORDER BY
SELECT c8, c9 FROM t6;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c9 FROM t6 WHERE c8 IN (5, 0, 3, 2, 6);
