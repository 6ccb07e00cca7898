-- goldeneye case 1
-- features: add-column, checked-writes, commit, create-object-again, ddl-after-uncommitted-write, dependent-object, drop-object, generated-query, insert-by-name, insert-select, integrity-checks, literal, macro, merge, parameter, read-elsewhere, rename-object, type-date, type-double, type-integer, type-timestamptz, user-type, view, write-many, write-with-cte
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session a
-- @delivery pipeline
-- @expect ok
CREATE TABLE t0 (c2 DATE NOT NULL, c3 INTEGER PRIMARY KEY, c4 TIMESTAMP WITH TIME ZONE NOT NULL, c5 DOUBLE);
INSERT INTO t0 (c2, c3, c4, c5) VALUES ('2000-01-03'::DATE, 0, '2066-01-09 20:27:22.540760+00'::TIMESTAMP WITH TIME ZONE, NULL), ('2000-01-05'::DATE, 1, '2066-07-28 04:57:53.919037+00'::TIMESTAMP WITH TIME ZONE, NULL), ('2000-01-03'::DATE, 2, '1883-11-18 12:00:00+00'::TIMESTAMP WITH TIME ZONE, '2.5'::DOUBLE), ('2000-01-04'::DATE, 3, '2024-02-29 12:34:56.000001+05:30'::TIMESTAMP WITH TIME ZONE, NULL), ('2000-01-01'::DATE, 4, '2092-07-13 14:08:15.984826+00'::TIMESTAMP WITH TIME ZONE, '3.5'::DOUBLE);
-- @expect ok
BEGIN;
-- @delivery extended
INSERT INTO t0 (c3, c4, c2, c5) SELECT (i)::INTEGER AS c3, CASE WHEN i % 97 = 7 THEN '1985-11-26 10:41:22.040346+00'::TIMESTAMP WITH TIME ZONE ELSE '1973-01-18 10:48:39.060530+00'::TIMESTAMP WITH TIME ZONE END AS c4, CASE WHEN i < 1143 THEN '2000-01-05'::DATE ELSE (DATE '2000-01-01' + i::INTEGER)::DATE END AS c2, (i * 0.01)::DOUBLE AS c5 FROM generate_series(120, 2166) AS r(i);
-- @delivery prepared
CREATE MACRO macro1 (p0) AS struct_extract({'v': p0}, 'v'), (p0, p1) AS coalesce((p0 + 1), greatest(p0, p1));
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT macro1('2000-01-04'::DATE, '2000-01-05'::DATE) AS x, macro1('2000-01-05'::DATE, '2000-01-02'::DATE) AS y;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT macro1('2000-01-01'::DATE, '2000-01-01'::DATE) AS x, macro1('2000-01-05'::DATE, '2000-01-04'::DATE) AS y;
-- @delivery prepared results=binary
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, COUNT(c4) AS count_2, MIN(c4) AS min_2, MAX(c4) AS max_2, COUNT(c5) AS count_3, sum(md5_number_lower(concat_ws('|', c2::VARCHAR, c3::VARCHAR, c5::VARCHAR))) AS checksum FROM t0;
-- @delivery extended
CREATE VIEW view1 AS SELECT * FROM (SELECT CAST(i AS INTEGER) AS k FROM range(5) AS r(i)) AS numbers WHERE k % 3 = 1;
-- @session b
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT * FROM view1;
-- @session a
COMMENT ON VIEW view1 IS 'a note';
UPDATE t0 SET c2 = macro1('2000-01-01'::DATE) WHERE (t0.c3 BETWEEN 2167 AND 2168 OR t0.c3 BETWEEN 2166 AND 2167);
CREATE OR REPLACE MACRO macro1 (p0) AS struct_extract({'v': ([p0, p0][2])}, 'v'), (p0, p1) AS CASE p1 WHEN coalesce(p0, '2000-01-03'::DATE) THEN '2000-01-02'::DATE ELSE (p1 + 1) END;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT macro1('2000-01-05'::DATE) AS x, macro1('2000-01-05'::DATE) AS y;
CREATE OR REPLACE TYPE type1 AS ENUM ('high', 'two words', 'low', 'middle', 'High');
-- @delivery extended results=binary fetch=2
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS type1) AS x FROM (VALUES ('high'), ('two words'), ('low'), ('middle'), ('High')) AS v(s)) AS typed;
DROP TYPE type1;
-- @delivery extended
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, COUNT(c4) AS count_2, MIN(c4) AS min_2, MAX(c4) AS max_2, COUNT(c5) AS count_3, sum(md5_number_lower(concat_ws('|', c2::VARCHAR, c3::VARCHAR, c5::VARCHAR))) AS checksum FROM t0;
-- @delivery prepared
MERGE INTO t0 USING (VALUES ('2000-01-01'::DATE, 1, '2091-02-13 15:22:17.869572+00'::TIMESTAMP WITH TIME ZONE, '4.5'::DOUBLE), ('2000-01-05'::DATE, 5, '1969-09-25 20:02:43.243932+00'::TIMESTAMP WITH TIME ZONE, '0.5'::DOUBLE)) AS s(c2, c3, c4, c5) ON t0.c3 = s.c3 WHEN MATCHED AND NOT (s.c3 BETWEEN 2168 AND 2169 AND s.c3 % 3 = 2) THEN UPDATE SET c2 = '2000-01-02'::DATE, c4 = s.c4;
-- @delivery extended
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, COUNT(c4) AS count_2, MIN(c4) AS min_2, MAX(c4) AS max_2, COUNT(c5) AS count_3, sum(md5_number_lower(concat_ws('|', c2::VARCHAR, c3::VARCHAR, c5::VARCHAR))) AS checksum FROM t0;
INSERT INTO t0 BY NAME SELECT '0044-03-15 (BC) 01:02:03+00'::TIMESTAMP WITH TIME ZONE AS c4, '2000-01-01'::DATE AS c2, (i)::INTEGER AS c3 FROM generate_series(2167, 4214) AS r(i);
-- @session b
-- @delivery extended results=binary
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, COUNT(c4) AS count_2, MIN(c4) AS min_2, MAX(c4) AS max_2, COUNT(c5) AS count_3, sum(md5_number_lower(concat_ws('|', c2::VARCHAR, c3::VARCHAR, c5::VARCHAR))) AS checksum FROM t0;
-- @session a
COMMIT;
-- @delivery extended
CREATE TYPE type1 AS DATE;
-- @session b
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS type1) AS x FROM (VALUES ('2000-01-01'), ('2000-01-02'), ('2000-01-04')) AS v(s)) AS typed;
-- @session a
DROP TYPE type1;
CREATE OR REPLACE MACRO macro1 (p0, p1 := '2000-01-01'::DATE) AS least(p1, '2000-01-04'::DATE);
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT macro1('2000-01-01'::DATE, p1 := '2000-01-01'::DATE) AS x, macro1('2000-01-04'::DATE, p1 := '2000-01-04'::DATE) AS y;
-- @session a
CREATE FUNCTION macro2 (p0) AS coalesce(macro1(p0, p1 := p0), CASE WHEN p0 IS NULL THEN '2000-01-02'::DATE END), (p0, p1) AS coalesce(macro1(p1), struct_extract({'v': p1}, 'v'));
-- @session b
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT macro2('2000-01-04'::DATE, '2000-01-04'::DATE) AS x, macro2('2000-01-05'::DATE) AS y;
-- @session a
-- @delivery extended
-- @params DOUBLE '0.5'
WITH cte0 AS NOT MATERIALIZED (VALUES ('2000-01-01'::DATE, 2, '1925-06-08 01:25:21.396272+00'::TIMESTAMP WITH TIME ZONE, '0.5'::DOUBLE), ('2000-01-01'::DATE, 5, '2024-02-29 12:34:56.000001+05:30'::TIMESTAMP WITH TIME ZONE, '0.5'::DOUBLE), ('2000-01-05'::DATE, 4, 'infinity'::TIMESTAMP WITH TIME ZONE, '0.5'::DOUBLE)) INSERT INTO t0 BY NAME SELECT s.c5 AS c5, CASE WHEN NULL::BOOLEAN THEN s.c2 ELSE '2000-01-03'::DATE END AS c2, s.c4 AS c4, s.c3 AS c3 FROM cte0 AS s(c2, c3, c4, c5) WHERE s.c3 IS NOT NULL AND s.c5 <> $1::DOUBLE ORDER BY s.c3;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT * FROM view1;
ALTER VIEW view1 RENAME TO view2;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT * FROM view2;
-- @delivery extended
-- @expect ok
BEGIN;
ALTER TABLE IF EXISTS t0 ADD COLUMN c6 DATE;
-- @delivery extended
COMMIT;
-- @session b
-- @delivery prepared
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, COUNT(c4) AS count_2, MIN(c4) AS min_2, MAX(c4) AS max_2, COUNT(c5) AS count_3, COUNT(c6) AS count_4, MIN(c6) AS min_4, MAX(c6) AS max_4, sum(md5_number_lower(concat_ws('|', c2::VARCHAR, c3::VARCHAR, c5::VARCHAR, c6::VARCHAR))) AS checksum FROM t0;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6 FROM t0 WHERE c3 IN (4, 0, 3, 5, 1);
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT * FROM view2;
-- @compare rows=ordered because ORDER BY is total
SELECT a.c4 AS x0, a.c2 AS x1, a.c3 AS x2 FROM t0 AS a ORDER BY a.c6, x0 NULLS FIRST, x1 DESC, x2 DESC NULLS FIRST LIMIT 60 OFFSET 1336;
