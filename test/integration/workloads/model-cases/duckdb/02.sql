-- goldeneye case 1
-- features: add-column, checked-writes, commit, concurrent-writers, ddl-after-uncommitted-write, ddl-beside-snapshot, default-value, generated-query, insert-select, integrity-checks, literal, merge, merge-by-source, mixed-case-names, parameter, read-elsewhere, returning, rollback, sequence, type-integer, type-interval, type-varchar, write-beside-snapshot, write-many
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session a
-- @expect ok
CREATE TABLE t0 (c2 VARCHAR NOT NULL, c3 INTEGER DEFAULT 0 NOT NULL, c4 INTEGER DEFAULT 3, c5 INTEGER DEFAULT 1 NOT NULL);
-- @delivery pipeline
INSERT INTO t0 (c2, c3, c4, c5) SELECT CASE WHEN i % 2 = 0 THEN 'ab'::VARCHAR WHEN i % 97 = 7 THEN 'a'::VARCHAR ELSE ''::VARCHAR END AS c2, CASE WHEN i < 2055 THEN 3 WHEN i % 3 = 1 THEN 3 WHEN i % 97 = 7 THEN 3 ELSE 4 END AS c3, 4 AS c4, CASE WHEN i % 97 = 7 THEN 3 WHEN i < 2055 THEN 1 ELSE 1 END AS c5 FROM generate_series(5, 4104) AS r(i);
-- @delivery prepared
CREATE TABLE t6 (c8 INTEGER NOT NULL, c9 VARCHAR DEFAULT 'a long shared prefix 4', c10 INTEGER DEFAULT 3 NOT NULL);
-- @delivery prepared
INSERT INTO t6 SELECT CASE WHEN i % 97 = 7 THEN 4 WHEN i < 1023 THEN 3 WHEN i = 2046 THEN 1 ELSE 0 END AS c8, CASE WHEN i = 2046 THEN ''::VARCHAR WHEN i % 2 = 0 THEN ''::VARCHAR ELSE (md5(i::VARCHAR))::VARCHAR END AS c9, CASE WHEN i % 2 = 0 THEN 3 ELSE 3 END AS c10 FROM generate_series(0, 2046) AS r(i);
-- @expect ok
BEGIN;
-- @delivery extended results=binary
SELECT count(*) AS row_count FROM t0;
CREATE SEQUENCE sequence1 INCREMENT BY 2 MINVALUE -2 MAXVALUE 5 CYCLE START WITH 3;
-- @delivery prepared
-- @compare rows=ordered because at most one row
SELECT nextval('sequence1') AS x, currval('sequence1') AS y;
-- @delivery prepared
-- @compare rows=ordered because at most one row
SELECT nextval('SEQUENCE1') AS x;
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c8) AS count_0, MIN(c8) AS min_0, MAX(c8) AS max_0, SUM(c8) AS sum_0, COUNT(c9) AS count_1, MIN(c9) AS min_1, MAX(c9) AS max_1, COUNT(c10) AS count_2, MIN(c10) AS min_2, MAX(c10) AS max_2, SUM(c10) AS sum_2, sum(md5_number_lower(concat_ws('|', c8::VARCHAR, c9::VARCHAR, c10::VARCHAR))) AS checksum FROM t6;
-- @delivery extended
COMMIT;
-- @delivery extended
-- @expect ok
BEGIN;
-- @delivery extended fetch=2
SELECT count(*) AS row_count FROM t0;
-- @delivery extended
INSERT INTO t0 (c3, c5, c2) SELECT (i)::INTEGER AS c3, CASE WHEN i = 2047 THEN 2 WHEN i % 128 < 64 THEN 0 WHEN i < 1024 THEN 4 ELSE 4 END AS c5, CASE WHEN i % 3 = 1 THEN 'a long shared prefix 4'::VARCHAR WHEN i = 2047 THEN 'a long shared prefix 4'::VARCHAR ELSE 'ab'::VARCHAR END AS c2 FROM generate_series(0, 2047) AS r(i);
-- @delivery prepared results=binary params=binary
-- @params INTEGER '4', INTEGER '2'
-- @compare rows=bag because RETURNING has no order
MERGE INTO t0 USING (SELECT c10, MAX(c8) AS c8 FROM t6 WHERE t6.c8 = $1::INTEGER GROUP BY c10) AS s ON t0.c3 = s.c10 WHEN MATCHED THEN UPDATE SET c4 = COALESCE(s.c10, NULL::INTEGER) WHEN NOT MATCHED THEN INSERT (c2, c3, c4, c5) VALUES ('a long shared prefix 4'::VARCHAR, s.c10, CASE WHEN (s.c10 = $2::INTEGER AND s.c10 < 1024) THEN s.c10 ELSE 2 END, s.c10 + 2) RETURNING c5;
-- @session b
-- @delivery prepared
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, COUNT(c4) AS count_2, MIN(c4) AS min_2, MAX(c4) AS max_2, SUM(c4) AS sum_2, COUNT(c5) AS count_3, MIN(c5) AS min_3, MAX(c5) AS max_3, SUM(c5) AS sum_3, sum(md5_number_lower(concat_ws('|', c2::VARCHAR, c3::VARCHAR, c4::VARCHAR, c5::VARCHAR))) AS checksum FROM t0;
-- @delivery pipeline
MERGE INTO t6 USING (SELECT c8, MAX(c10) AS c10 FROM t6 WHERE t6.c8 BETWEEN 2048 AND 2049 GROUP BY c8) AS s ON t6.c10 = s.c8 WHEN NOT MATCHED THEN INSERT (c10, c8, c9) VALUES (s.c8, s.c8 + 2, 'a long shared prefix 4'::VARCHAR) WHEN MATCHED THEN DELETE;
-- @session a
-- @delivery pipeline results=binary
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c8) AS count_0, MIN(c8) AS min_0, MAX(c8) AS max_0, SUM(c8) AS sum_0, COUNT(c9) AS count_1, MIN(c9) AS min_1, MAX(c9) AS max_1, COUNT(c10) AS count_2, MIN(c10) AS min_2, MAX(c10) AS max_2, SUM(c10) AS sum_2, sum(md5_number_lower(concat_ws('|', c8::VARCHAR, c9::VARCHAR, c10::VARCHAR))) AS checksum FROM t6;
-- @delivery prepared
-- @params INTEGER '2', INTEGER '1', INTEGER '2'
MERGE INTO t0 USING (VALUES ('ab'::VARCHAR, 1, 6, 3)) AS s(c2, c3, c4, c5) ON t0.c4 = s.c4 AND t0.c4 NOT BETWEEN $1::INTEGER AND s.c4 WHEN MATCHED AND (s.c3 = 1024 OR s.c3 = 100) THEN DO NOTHING WHEN MATCHED AND (s.c3 = 1024 OR t0.c5 = $2::INTEGER) THEN UPDATE SET c5 = t0.c5 + 2, c2 = s.c2 WHEN NOT MATCHED AND s.c3 = $3::INTEGER THEN INSERT (c2, c3, c4, c5) VALUES (s.c2, s.c3, s.c4, s.c5);
-- @session b
-- @delivery extended
-- @params VARCHAR NULL, INTEGER '0'
MERGE INTO t6 USING (SELECT c10, MAX(c8) AS c8 FROM t6 WHERE t6.c8 % 3 = 2 GROUP BY c10) AS s ON t6.c8 = s.c10 AND NOT (s.c10 = 100 AND s.c10 < 100) WHEN MATCHED AND s.c10 % 3 = 0 THEN UPDATE SET c10 = s.c10 - 2, c9 = $1::VARCHAR WHEN MATCHED AND t6.c10 >= $2::INTEGER THEN UPDATE SET c8 = t6.c8, c10 = COALESCE(s.c10, 1) WHEN NOT MATCHED THEN INSERT (c8, c9, c10) VALUES (s.c10, 'a long shared prefix 3'::VARCHAR, s.c10);
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c8) AS count_0, MIN(c8) AS min_0, MAX(c8) AS max_0, SUM(c8) AS sum_0, COUNT(c9) AS count_1, MIN(c9) AS min_1, MAX(c9) AS max_1, COUNT(c10) AS count_2, MIN(c10) AS min_2, MAX(c10) AS max_2, SUM(c10) AS sum_2, sum(md5_number_lower(concat_ws('|', c8::VARCHAR, c9::VARCHAR, c10::VARCHAR))) AS checksum FROM t6;
-- @session a
-- @delivery extended
MERGE INTO t0 USING (SELECT c3, MAX(c4) AS c4, MAX(c5) AS c5 FROM t0 GROUP BY c3) AS s ON t0.c5 = s.c3 WHEN MATCHED AND t0.c3 IS NOT DISTINCT FROM 0 THEN UPDATE SET c5 = s.c3, c2 = 'ab'::VARCHAR WHEN MATCHED THEN UPDATE SET c5 = s.c3 - 1, c2 = 'a long shared prefix 3'::VARCHAR, c3 = s.c3 - 2;
COMMIT;
-- @delivery prepared
-- @compare rows=bag because RETURNING has no order
MERGE INTO t6 USING (SELECT c10, MAX(c8) AS c8 FROM t6 WHERE t6.c8 = 2047 GROUP BY c10) AS s ON t6.c10 = s.c10 WHEN MATCHED AND s.c10 % 2 = 0 THEN UPDATE SET c9 = 'a long shared prefix 3'::VARCHAR, c8 = t6.c8 + 1, c10 = 3 WHEN MATCHED AND t6.c9 = 'ab'::VARCHAR THEN UPDATE SET c8 = t6.c8 + 2, c9 = 'a long shared prefix 4'::VARCHAR WHEN MATCHED THEN UPDATE SET c8 = s.c8, c9 = 'a long shared prefix 4'::VARCHAR WHEN NOT MATCHED AND (1 = 0 AND s.c10 BETWEEN 2046 AND 2047) THEN INSERT (c8, c9, c10) VALUES (s.c8, 'ab'::VARCHAR, s.c10) RETURNING c9, c10, c8;
-- @session b
-- @delivery pipeline
ALTER TABLE t6 ADD COLUMN IF NOT EXISTS c10 INTEGER DEFAULT 3;
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c8) AS count_0, MIN(c8) AS min_0, MAX(c8) AS max_0, SUM(c8) AS sum_0, COUNT(c9) AS count_1, MIN(c9) AS min_1, MAX(c9) AS max_1, COUNT(c10) AS count_2, MIN(c10) AS min_2, MAX(c10) AS max_2, SUM(c10) AS sum_2, sum(md5_number_lower(concat_ws('|', c8::VARCHAR, c9::VARCHAR, c10::VARCHAR))) AS checksum FROM t6;
-- @session a
-- @delivery pipeline
MERGE INTO t6 USING (VALUES (3, 'a long shared prefix 4'::VARCHAR, 0), (4, 'a long shared prefix 7'::VARCHAR, 3), (4, ''::VARCHAR, 1), (0, 'a long shared prefix 3'::VARCHAR, 0), (3, 'a long shared prefix 6'::VARCHAR, 0), (2, 'a long shared prefix 5'::VARCHAR, 2)) AS s(c8, c9, c10) ON t6.c9 = s.c9 WHEN MATCHED THEN UPDATE SET c8 = s.c8, c10 = s.c10;
-- @delivery extended
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
INSERT INTO t0 (c2, c5, c3, c4) SELECT ''::VARCHAR AS c2, CASE WHEN i % 2 = 0 THEN 2 WHEN i % 3 = 1 THEN 3 ELSE (i)::INTEGER END AS c5, CASE WHEN i < 1023 THEN 2 WHEN i % 3 = 1 THEN 2 WHEN i = 2046 THEN 1 ELSE (i)::INTEGER END AS c3, (i)::INTEGER AS c4 FROM generate_series(0, 2046) AS r(i);
-- @session b
ALTER TABLE t6 ADD c11 INTEGER DEFAULT 3;
-- @session a
ALTER TABLE t6 ADD COLUMN c12 INTERVAL;
-- @delivery prepared
-- @params VARCHAR 'ab'
-- @compare rows=bag because no ORDER BY
SELECT c8, c9, c10, c12 FROM t6 WHERE t6.c9 <> $1::VARCHAR;
-- @delivery extended
INSERT INTO t0 SELECT 'a long shared prefix 4'::VARCHAR AS c2, s.c10 AS c3, s.c10 AS c4, s.c10 AS c5 FROM (SELECT c10, MAX(c8) AS c8 FROM t6 GROUP BY c10) AS s WHERE s.c10 IS NOT NULL AND s.c10 % 2 = 1 ORDER BY s.c10;
-- @session b
-- @delivery extended results=binary
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, COUNT(c4) AS count_2, MIN(c4) AS min_2, MAX(c4) AS max_2, SUM(c4) AS sum_2, COUNT(c5) AS count_3, MIN(c5) AS min_3, MAX(c5) AS max_3, SUM(c5) AS sum_3, sum(md5_number_lower(concat_ws('|', c2::VARCHAR, c3::VARCHAR, c4::VARCHAR, c5::VARCHAR))) AS checksum FROM t0;
-- @session a
ROLLBACK;
MERGE INTO t6 USING (SELECT (i)::INTEGER AS c8, (repeat('ab', CASE WHEN i % 500 = 499 THEN 9000 ELSE 2 END) || i)::VARCHAR AS c9, CASE WHEN i % 2 = 0 THEN 2 WHEN i % 3 = 1 THEN 3 WHEN i % 97 = 7 THEN 4 ELSE 1 END AS c10, (i)::INTEGER AS c11 FROM generate_series(0, 4099) AS r(i)) AS s(c8, c9, c10, c11) ON t6.c11 = s.c11 WHEN MATCHED AND t6.c8 IS NOT NULL THEN DELETE WHEN MATCHED AND s.c8 >= 2048 THEN DELETE WHEN NOT MATCHED AND s.c9 = ''::VARCHAR THEN INSERT (c8, c9, c10, c11) VALUES (s.c8, s.c9, s.c10, s.c11) WHEN NOT MATCHED BY SOURCE THEN UPDATE SET c11 = t6.c11 + 1, c10 = t6.c11, c9 = DEFAULT;
-- @delivery extended
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c8) AS count_0, MIN(c8) AS min_0, MAX(c8) AS max_0, SUM(c8) AS sum_0, COUNT(c9) AS count_1, MIN(c9) AS min_1, MAX(c9) AS max_1, COUNT(c10) AS count_2, MIN(c10) AS min_2, MAX(c10) AS max_2, SUM(c10) AS sum_2, COUNT(c11) AS count_3, MIN(c11) AS min_3, MAX(c11) AS max_3, SUM(c11) AS sum_3, sum(md5_number_lower(concat_ws('|', c8::VARCHAR, c9::VARCHAR, c10::VARCHAR, c11::VARCHAR))) AS checksum FROM t6;
-- @session b
-- @delivery pipeline
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, COUNT(c4) AS count_2, MIN(c4) AS min_2, MAX(c4) AS max_2, SUM(c4) AS sum_2, COUNT(c5) AS count_3, MIN(c5) AS min_3, MAX(c5) AS max_3, SUM(c5) AS sum_3, sum(md5_number_lower(concat_ws('|', c2::VARCHAR, c3::VARCHAR, c4::VARCHAR, c5::VARCHAR))) AS checksum FROM t0;
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c8) AS count_0, MIN(c8) AS min_0, MAX(c8) AS max_0, SUM(c8) AS sum_0, COUNT(c9) AS count_1, MIN(c9) AS min_1, MAX(c9) AS max_1, COUNT(c10) AS count_2, MIN(c10) AS min_2, MAX(c10) AS max_2, SUM(c10) AS sum_2, COUNT(c11) AS count_3, MIN(c11) AS min_3, MAX(c11) AS max_3, SUM(c11) AS sum_3, sum(md5_number_lower(concat_ws('|', c8::VARCHAR, c9::VARCHAR, c10::VARCHAR, c11::VARCHAR))) AS checksum FROM t6;
-- @compare rows=ordered because ORDER BY is total
SELECT x0, x1, count(*) AS n FROM (SELECT a2.c3 AS x0, true AS x1 FROM t0 AS a2 INTERSECT SELECT a.c8 AS x0, (coalesce(a.c8, a.c8) >= '1'::INTEGER) AS x1 FROM t6 AS a) AS q GROUP BY ALL ORDER BY ALL DESC NULLS FIRST LIMIT 100;
