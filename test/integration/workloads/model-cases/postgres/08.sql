-- goldeneye case 1
-- features: alter-not-null, checked-writes, create-table-as, default-value, delete, delete-using, insert, integrity-checks, literal, parameter, read-elsewhere, session-time-zone, table-replaced, type-integer, type-varchar, volatile-set-default, volatile-values
-- @volatile v
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session a
-- @delivery prepared
-- @expect ok
CREATE TABLE t0 (c2 VARCHAR COLLATE "C" DEFAULT ''::VARCHAR, c3 INTEGER DEFAULT NULL, c4 VARCHAR COLLATE "C", c5 VARCHAR COLLATE "C" DEFAULT 'a long shared prefix 4'::VARCHAR, v VARCHAR COLLATE "C");
-- @delivery prepared
-- @params VARCHAR 'a long shared prefix 3', INTEGER '3', VARCHAR 'a long shared prefix 4', VARCHAR NULL, VARCHAR 'plain', VARCHAR 'a long shared prefix 3', INTEGER '0', VARCHAR 'ab', VARCHAR 'a', VARCHAR 'plain', VARCHAR 'a long shared prefix 4', INTEGER '2', VARCHAR NULL, VARCHAR 'a', VARCHAR 'plain'
INSERT INTO t0 (c2, c3, c4, c5, v) VALUES ($1::VARCHAR, $2::INTEGER, $3::VARCHAR, $4::VARCHAR, $5::VARCHAR), ($6::VARCHAR, $7::INTEGER, $8::VARCHAR, $9::VARCHAR, $10::VARCHAR), ($11::VARCHAR, $12::INTEGER, $13::VARCHAR, $14::VARCHAR, $15::VARCHAR);
ALTER TABLE t0 ALTER COLUMN c4 SET NOT NULL;
ALTER TABLE t0 ALTER c4 DROP NOT NULL;
-- @delivery prepared
-- @params VARCHAR 'a long shared prefix 4'
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, v IS NULL AS v_is_null FROM t0 WHERE t0.c5 = $1::VARCHAR;
-- @delivery pipeline
ALTER TABLE t0 ALTER c5 SET NOT NULL;
DELETE FROM t0 WHERE c2 LIKE '_';
DROP TABLE IF EXISTS t0;
-- @delivery extended
CREATE TABLE t0 (c6 VARCHAR COLLATE "C" DEFAULT ''::VARCHAR, c7 INTEGER DEFAULT 0, c8 VARCHAR COLLATE "C", c9 VARCHAR COLLATE "C" DEFAULT 'ab'::VARCHAR, v VARCHAR COLLATE "C");
-- @compare rows=bag because no ORDER BY
SELECT c6, c7, c8, c9, v IS NULL AS v_is_null FROM t0;
INSERT INTO t0 (c6, c7, c8, c9, v) VALUES ('a'::VARCHAR, 2, 'ab'::VARCHAR, DEFAULT, ''::VARCHAR), (NULL, 4, 'a'::VARCHAR, DEFAULT, DEFAULT), ('a long shared prefix 3'::VARCHAR, DEFAULT, 'a long shared prefix 4'::VARCHAR, DEFAULT, DEFAULT), ('a'::VARCHAR, DEFAULT, ''::VARCHAR, 'a long shared prefix 3'::VARCHAR, DEFAULT);
-- @may-reject
SET TimeZone = 'Asia/Tokyo';
-- @delivery extended
-- @may-reject
INSERT INTO t0 (c6, c7, c8, c9, v) VALUES ('a long shared prefix 4'::VARCHAR, 4, 'a'::VARCHAR, 'a'::VARCHAR, CAST(CAST(TIMESTAMPTZ '2020-01-01 20:00:00+00' AS DATE) AS VARCHAR));
-- @session b
-- @may-reject
INSERT INTO t0 (c6, c7, c8, c9, v) VALUES (NULL, 0, 'a'::VARCHAR, 'a long shared prefix 3'::VARCHAR, CAST(CAST(TIMESTAMPTZ '2020-01-01 20:00:00+00' AS DATE) AS VARCHAR));
-- @session a
-- @delivery extended
-- @may-reject
SET TimeZone = 'UTC';
-- @compare rows=bag because no ORDER BY
SELECT c6, c7, c8, c9, v IS NULL AS v_is_null FROM t0;
-- @delivery prepared
-- @may-reject
CREATE TABLE side10 AS SELECT k, CAST('plain' AS VARCHAR) AS v FROM (SELECT 0 AS k UNION ALL SELECT 1 FROM t0) AS source;
-- @delivery extended
-- @may-reject
ALTER TABLE side10 ALTER COLUMN v SET DEFAULT CAST(CURRENT_TIMESTAMP AS VARCHAR);
-- @delivery extended
-- @may-reject
INSERT INTO side10 (k) VALUES (11), (12);
-- @delivery extended
-- @may-reject
-- @compare rows=bag because no ORDER BY
SELECT k FROM side10;
-- @may-reject
CREATE TABLE side11 AS SELECT k, CAST('plain' AS VARCHAR) AS v FROM (SELECT 0 AS k UNION ALL SELECT 1 FROM t0) AS source;
-- @may-reject
ALTER TABLE side11 ALTER COLUMN v SET DEFAULT CAST(random() AS VARCHAR);
-- @delivery extended
-- @may-reject
INSERT INTO side11 (k, v) VALUES (12, DEFAULT);
-- @delivery extended
-- @may-reject
-- @compare rows=bag because no ORDER BY
SELECT k FROM side11;
-- @session b
-- @delivery extended
-- @params VARCHAR 'a long shared prefix 4', VARCHAR 'a long shared prefix 3'
DELETE FROM t0 WHERE t0.c9 NOT IN ($1::VARCHAR, $2::VARCHAR);
-- @session a
-- @delivery pipeline
-- @compare rows=bag because no ORDER BY
SELECT c6, c7, c8, c9, v IS NULL AS v_is_null FROM t0 WHERE c6 IN (''::VARCHAR, 'a long shared prefix 4'::VARCHAR);
-- @delivery pipeline
INSERT INTO t0 (c6, c7, c8, c9, v) VALUES (NULL, NULL, NULL, ''::VARCHAR, 'plain'::VARCHAR), (NULL, NULL, 'a'::VARCHAR, 'a long shared prefix 3'::VARCHAR, 'plain'::VARCHAR), (''::VARCHAR, 2, ''::VARCHAR, 'a'::VARCHAR, 'plain'::VARCHAR), ('a'::VARCHAR, NULL, ''::VARCHAR, ''::VARCHAR, ''::VARCHAR), (''::VARCHAR, NULL, NULL, 'a'::VARCHAR, NULL);
-- @delivery extended
DELETE FROM t0 WHERE c6 <> ''::VARCHAR;
-- @delivery prepared
DROP TABLE t0;
CREATE TABLE t0 (c12 VARCHAR COLLATE "C" DEFAULT 'a long shared prefix 4'::VARCHAR, c13 INTEGER DEFAULT 4, c14 VARCHAR COLLATE "C", c15 VARCHAR COLLATE "C" DEFAULT 'a'::VARCHAR, v VARCHAR COLLATE "C");
-- @delivery pipeline
INSERT INTO t0 (c12, c13, c14, c15, v) VALUES (''::VARCHAR, 0, 'a'::VARCHAR, NULL, 'plain'::VARCHAR), (NULL, 0, NULL, 'a'::VARCHAR, NULL);
-- @session b
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c12, c13, c14, c15, v IS NULL AS v_is_null FROM t0 WHERE c13 >= 1;
-- @session a
-- @delivery extended
-- @params VARCHAR 'a long shared prefix 3', VARCHAR 'a long shared prefix 4', VARCHAR '', VARCHAR 'a long shared prefix 3'
INSERT INTO t0 (c12, c15, c13, c14) VALUES ($1::VARCHAR, $2::VARCHAR, DEFAULT, DEFAULT), ($3::VARCHAR, $4::VARCHAR, DEFAULT, DEFAULT);
-- @session b
DELETE FROM t0 USING t0 AS s WHERE t0.c12 = s.c12;
-- @session a
-- @delivery prepared
CREATE TABLE t16 AS SELECT c12 AS c18, c13 AS c19, c14 AS c20, c15 AS c21, v AS v FROM t0 WHERE v IS NOT NULL;
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT c12, c13, c14, c15, v IS NULL AS v_is_null FROM t0;
-- @compare rows=bag because no ORDER BY
SELECT c18, c19, c20, c21, v IS NULL AS v_is_null FROM t16;
