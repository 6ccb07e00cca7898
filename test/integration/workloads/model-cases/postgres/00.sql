-- goldeneye case 1
-- features: aggregate, bad-parameter-in-transaction, check, checked-writes, commit, compile-error-in-transaction, create-table-as, default-value, delete, duplicate-rows, insert, integrity-checks, invalid-row, literal, merge, on-conflict-nothing, parameter, read-elsewhere, reconnect, rollback, sequence, session-changes, type-bigint, type-boolean, type-float, type-integer, type-smallint, type-timetz, type-uuid, type-varchar, update
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session a
-- @spelling quote:c5 lower-keywords
-- @expect ok
CREATE TABLE t0 (c2 UUID DEFAULT '00000000-0000-4000-8000-000000000003'::UUID, c3 INTEGER DEFAULT 0, c4 VARCHAR COLLATE "C", c5 SMALLINT NOT NULL, c6 TIME WITH TIME ZONE, c7 BOOLEAN NOT NULL, c8 BIGINT DEFAULT 0, c9 REAL DEFAULT '-2.97'::REAL NOT NULL, CONSTRAINT k10 CHECK (c3 <> 1000000));
-- @delivery pipeline
-- @spelling upper:c2 quote:c5 upper:c7 upper:c8 lower-keywords leading-comment
INSERT INTO t0 (c2, c3, c4, c5, c6, c7, c8, c9) VALUES ('00000000-0000-4000-8000-000000000001'::UUID, NULL, '日本'::VARCHAR, '5'::SMALLINT, '23:59:59.999999-15:59:59'::TIME WITH TIME ZONE, 'false'::BOOLEAN, NULL, '3.4028235e38'::REAL), ('00000000-0000-4000-8000-000000000001'::UUID, '1'::INTEGER, 'back\slash'::VARCHAR, '7'::SMALLINT, '13:43:18.967468+00'::TIME WITH TIME ZONE, 'false'::BOOLEAN, '3'::BIGINT, '0.0'::REAL), ('00000000-0000-4000-8000-000000000003'::UUID, '3'::INTEGER, 'Duck'::VARCHAR, '5'::SMALLINT, '23:59:59.999999-15:59:59'::TIME WITH TIME ZONE, 'true'::BOOLEAN, '2'::BIGINT, 'inf'::REAL), (NULL, '3'::INTEGER, 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx'::VARCHAR, '0'::SMALLINT, '12:00:00+15:59:59'::TIME WITH TIME ZONE, 'true'::BOOLEAN, '2'::BIGINT, '1.1754944e-38'::REAL), ('00000000-0000-4000-8000-000000000004'::UUID, '4'::INTEGER, NULL, '-32768'::SMALLINT, '11:39:14.226403-05'::TIME WITH TIME ZONE, 'false'::BOOLEAN, NULL, '8.34'::REAL);
-- @session b
-- @delivery pipeline
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended
-- @spelling leading-comment
ROLLBACK;
UPDATE t0 SET c7 = false, c6 = '13:57:34.753328+14'::TIME WITH TIME ZONE WHERE c2 = '00000000-0000-4000-8000-000000000000'::UUID;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
SELECT no_such_function(1) AS x;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9 FROM t0;
-- @delivery extended
COMMIT;
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9 FROM t0;
-- @delivery extended
INSERT INTO t0 (c2, c3, c4, c5, c6, c7, c8, c9) VALUES ('00000000-0000-4000-8000-000000000001'::UUID, NULL, 'line
break	tab'::VARCHAR, '8'::SMALLINT, '20:34:51.947321+00'::TIME WITH TIME ZONE, 'false'::BOOLEAN, DEFAULT, '3.4'::REAL), ('00000000-0000-4000-8000-000000000004'::UUID, '0'::INTEGER, DEFAULT, '4'::SMALLINT, DEFAULT, 'true'::BOOLEAN, NULL, NULL), ('00000000-0000-4000-8000-000000000001'::UUID, '4'::INTEGER, NULL, '1'::SMALLINT, DEFAULT, 'true'::BOOLEAN, '4'::BIGINT, '16777216'::REAL), ('00000000-0000-4000-8000-000000000004'::UUID, '1'::INTEGER, DEFAULT, '8'::SMALLINT, '12:00:00+15:59:59'::TIME WITH TIME ZONE, 'false'::BOOLEAN, '2'::BIGINT, '3.4028235e38'::REAL), ('00000000-0000-4000-8000-000000000001'::UUID, '2'::INTEGER, DEFAULT, '5'::SMALLINT, DEFAULT, 'true'::BOOLEAN, DEFAULT, '-3.80'::REAL), ('00000000-0000-4000-8000-000000000001'::UUID, '2'::INTEGER, NULL, '5'::SMALLINT, DEFAULT, 'true'::BOOLEAN, DEFAULT, '-3.80'::REAL);
-- @delivery pipeline
MERGE INTO t0 USING (VALUES ('00000000-0000-4000-8000-000000000000'::UUID, 1, 'back\slash'::VARCHAR, '-32768'::SMALLINT, '00:00:00+00'::TIME WITH TIME ZONE, 'true'::BOOLEAN, '4'::BIGINT, '-inf'::REAL), ('00000000-0000-4000-8000-000000000002'::UUID, 4, NULL::VARCHAR, '8'::SMALLINT, '15:32:01.251361+14'::TIME WITH TIME ZONE, 'true'::BOOLEAN, NULL::BIGINT, '-1.21'::REAL)) AS s(c2, c3, c4, c5, c6, c7, c8, c9) ON t0.c2 = s.c2 WHEN MATCHED AND (s.c3 IN ('1'::INTEGER, '3'::INTEGER) OR s.c2 >= '00000000-0000-4000-8000-000000000000'::UUID) THEN UPDATE SET c8 = s.c8, c4 = s.c4, c3 = NULL::INTEGER WHEN MATCHED THEN UPDATE SET c2 = s.c2;
UPDATE t0 SET c8 = 0, c7 = false;
-- @spelling upper:c6 upper:c5 quote:c4
INSERT INTO t0 (c7, c6, c5, c4, c9) VALUES ('false'::BOOLEAN, '01:02:03.000004-03'::TIME WITH TIME ZONE, '1'::SMALLINT, '\x41'::VARCHAR, '-inf'::REAL), ('true'::BOOLEAN, '00:00:00+00'::TIME WITH TIME ZONE, '1'::SMALLINT, 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx'::VARCHAR, DEFAULT), ('true'::BOOLEAN, '11:50:14.986943+00'::TIME WITH TIME ZONE, '3'::SMALLINT, 'é'::VARCHAR, DEFAULT);
-- @delivery extended results=binary fetch=30
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9 FROM t0;
-- @delivery pipeline
DELETE FROM t0;
-- @delivery extended
CREATE TABLE t11 AS SELECT c2 AS c13, c3 AS c14, c4 AS c15, c5 AS c16, c6 AS c17, c7 AS c18, c8 AS c19, c9 AS c20 FROM t0 WHERE NULL::BOOLEAN;
-- @spelling quote:c4 quote:c6 quote:c8 quote:c9 quote:t0 lower-keywords leading-comment
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9 FROM t0 WHERE c2 BETWEEN '00000000-0000-4000-8000-000000000000'::UUID AND c2;
-- @may-reject
CREATE TEMPORARY TABLE own21 AS SELECT 1 AS x;
-- @close b
-- @open b
-- @delivery prepared results=binary fetch=30
-- @may-reject
-- @compare rows=bag because no ORDER BY
SELECT x FROM own21;
-- @delivery extended
-- @spelling lower-keywords
-- @compare rows=bag because no ORDER BY
SELECT c13, c14, c15, c16, c17, c18, c19, c20 FROM t11;
CREATE SEQUENCE sequence22 INCREMENT 3 NO CYCLE;
-- @delivery pipeline
-- @compare rows=ordered because at most one row
SELECT nextval('sequence22') AS x, currval('sequence22') AS y;
-- @delivery prepared
CREATE SEQUENCE sequence23 INCREMENT BY 2 NO MINVALUE;
-- @spelling leading-comment
-- @compare rows=ordered because at most one row
SELECT nextval('sequence23') AS x, currval('sequence23') AS y;
-- @spelling quote:t11
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c13) AS count_0, COUNT(c14) AS count_1, MIN(c14) AS min_1, MAX(c14) AS max_1, SUM(c14) AS sum_1, COUNT(c15) AS count_2, MIN(c15) AS min_2, MAX(c15) AS max_2, COUNT(c16) AS count_3, MIN(c16) AS min_3, MAX(c16) AS max_3, SUM(c16) AS sum_3, COUNT(c17) AS count_4, COUNT(c18) AS count_5, COUNT(c19) AS count_6, MIN(c19) AS min_6, MAX(c19) AS max_6, SUM(c19) AS sum_6, COUNT(c20) AS count_7 FROM t11;
-- @spelling upper:c2 upper:c3 upper:c5 upper:c6 upper:c8 lower-keywords
INSERT INTO t0 (c2, c3, c4, c5, c6, c7, c8, c9) VALUES ('00000000-0000-4000-8000-000000000001'::UUID, 2, '  '::VARCHAR, 0, '12:00:00+15:59:59'::TIME WITH TIME ZONE, false, NULL, '-10.28'::REAL), (NULL, 1, '\x41'::VARCHAR, 9, '00:05:58.767110-05'::TIME WITH TIME ZONE, true, 4, '-5.73'::REAL), ('00000000-0000-4000-8000-000000000003'::UUID, NULL, 'Duck'::VARCHAR, 0, '07:49:33.913465+00'::TIME WITH TIME ZONE, true, 0, '3.61'::REAL), ('00000000-0000-4000-8000-000000000002'::UUID, 3, '42'::VARCHAR, 7, NULL, false, NULL, 'nan'::REAL), ('00000000-0000-4000-8000-000000000000'::UUID, NULL, '日本'::VARCHAR, 32767, '00:00:00+00'::TIME WITH TIME ZONE, true, 2, '0.0'::REAL);
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @spelling quote:t0 upper:c2 lower-keywords
UPDATE t0 SET c8 = c8 + 2, c2 = DEFAULT, c5 = '0'::SMALLINT WHERE t0.c2 > '00000000-0000-4000-8000-000000000004'::UUID;
-- @spelling leading-comment
ROLLBACK;
-- @delivery pipeline
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended
-- @params UUID 'no-uuid'
SELECT $1::UUID AS x;
-- @delivery extended fetch=7
-- @spelling lower-keywords
-- @compare rows=bag because no ORDER BY
SELECT c13, c14, c15, c16, c17, c18, c19, c20 FROM t11;
-- @delivery pipeline
COMMIT;
-- @delivery pipeline results=binary
-- @spelling lower-keywords
-- @compare rows=bag because no ORDER BY
SELECT c13, c14, c15, c16, c17, c18, c19, c20 FROM t11;
MERGE INTO t0 USING (SELECT c13, MAX(c14) AS c14, MAX(c19) AS c19 FROM t11 WHERE t11.c15 IS NOT NULL GROUP BY c13) AS s ON t0.c2 = s.c13 WHEN MATCHED AND s.c13 <> '00000000-0000-4000-8000-000000000000'::UUID THEN DELETE WHEN MATCHED THEN UPDATE SET c2 = s.c13;
DELETE FROM t0 WHERE c3 BETWEEN '0'::INTEGER AND '3'::INTEGER;
-- @delivery pipeline
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended
-- @params DATE '2024-02-30'
SELECT $1::DATE AS x;
COMMIT;
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9 FROM t0;
INSERT INTO t0 (c2, c3, c4, c5, c6, c7, c8, c9) VALUES (DEFAULT, '0'::INTEGER, 'line
break	tab'::VARCHAR, '32767'::SMALLINT, '06:59:38.187009-05'::TIME WITH TIME ZONE, 'false'::BOOLEAN, '3'::BIGINT, '6.53'::REAL), ('00000000-0000-4000-8000-000000000002'::UUID, DEFAULT, 'Duck'::VARCHAR, '1'::SMALLINT, '23:59:59.999999-15:59:59'::TIME WITH TIME ZONE, 'false'::BOOLEAN, DEFAULT, '0.1'::REAL), (DEFAULT, NULL, 'Duck'::VARCHAR, '1'::SMALLINT, '23:59:59.999999-15:59:59'::TIME WITH TIME ZONE, 'false'::BOOLEAN, '3'::BIGINT, '0.1'::REAL);
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
COMMIT;
-- @delivery extended
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery prepared
UPDATE t0 SET c4 = 'duck'::VARCHAR, c9 = DEFAULT WHERE c8 >= '1'::BIGINT;
-- @delivery extended
-- @spelling leading-comment
SELECT 1 AS one FROM no_such_table;
-- @delivery prepared
COMMIT;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9 FROM t0;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery prepared
-- @params BIGINT '3', INTEGER '3', FLOAT '9.47', BOOLEAN 'true', TIME WITH TIME ZONE '00:00:00+00', BIGINT '2', INTEGER NULL, FLOAT '2.39', SMALLINT '2', BOOLEAN 'false', BIGINT '3', INTEGER '3', FLOAT '9.47', SMALLINT '2', BOOLEAN 'true'
INSERT INTO t0 (c8, c3, c9, c5, c7, c6) VALUES ($1::BIGINT, $2::INTEGER, $3::REAL, DEFAULT, $4::BOOLEAN, $5::TIME WITH TIME ZONE), ($6::BIGINT, $7::INTEGER, $8::REAL, $9::SMALLINT, $10::BOOLEAN, DEFAULT), ($11::BIGINT, $12::INTEGER, $13::REAL, $14::SMALLINT, $15::BOOLEAN, DEFAULT);
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9 FROM t0;
-- @delivery pipeline results=binary
-- @spelling leading-comment
SELECT 1 AS one FROM no_such_table;
-- @delivery extended results=binary
-- @spelling lower-keywords
-- @compare rows=bag because no ORDER BY
SELECT c13, c14, c15, c16, c17, c18, c19, c20 FROM t11;
-- @delivery prepared
-- @spelling leading-comment
ROLLBACK;
-- @delivery prepared fetch=2
-- @spelling lower-keywords
-- @compare rows=bag because no ORDER BY
SELECT c13, c14, c15, c16, c17, c18, c19, c20 FROM t11;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9 FROM t0;
-- @delivery prepared
-- @spelling lower-keywords
-- @compare rows=bag because no ORDER BY
SELECT c13, c14, c15, c16, c17, c18, c19, c20 FROM t11;
