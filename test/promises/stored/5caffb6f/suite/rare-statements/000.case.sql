-- goldeneye case 1
-- features: listed, routed
-- @session a
-- @node follower
-- @combination DEFAULT VALUES and BY POSITION / autocommit {"family":"rare forms","number":1,"steps":3,"isBasic":true}
-- @expect ok
CREATE TABLE t_c1 AS SELECT * FROM (VALUES (1, 'a'), (2, NULL)) AS s(k, v);
-- @expect ok
INSERT INTO t_c1 DEFAULT VALUES;
-- @expect ok
INSERT INTO t_c1 BY POSITION VALUES (3, 'c');
-- @combination MERGE BY SOURCE / autocommit {"family":"rare forms","number":2,"steps":2,"isBasic":true}
-- @expect ok
CREATE TABLE t_c2 AS SELECT * FROM (VALUES (1, 'a'), (2, NULL)) AS s(k, v);
-- @expect ok
MERGE INTO t_c2 USING (VALUES (2, 'b'), (3, 'c')) AS s(k, v) USING (k) WHEN MATCHED THEN UPDATE WHEN NOT MATCHED BY TARGET THEN INSERT BY NAME WHEN NOT MATCHED BY SOURCE THEN DELETE;
-- @combination MERGE with conditions / autocommit {"family":"rare forms","number":3,"steps":2,"isBasic":true}
-- @expect ok
CREATE TABLE t_c3 AS SELECT * FROM (VALUES (1, 'a'), (2, NULL)) AS s(k, v);
-- @expect ok
MERGE INTO t_c3 USING (VALUES (2, 'b'), (3, 'c')) AS s(k, v) USING (k) WHEN MATCHED AND s.k < 0 THEN ERROR WHEN MATCHED THEN DO NOTHING WHEN NOT MATCHED THEN INSERT DEFAULT VALUES;
-- @combination MERGE with two matching branches / autocommit {"family":"rare forms","number":4,"steps":2,"isBasic":true}
-- @expect ok
CREATE TABLE t_c4 AS SELECT * FROM (VALUES (1, 'a'), (2, NULL)) AS s(k, v);
-- @expect ok
MERGE INTO t_c4 USING (SELECT 2 AS a) AS s ON k <= a WHEN MATCHED AND k = 1 THEN UPDATE SET v = 'x' WHEN MATCHED AND k > 0 THEN DELETE;
-- @combination COPY as CSV / autocommit {"family":"rare forms","number":5,"steps":2,"isBasic":true}
-- @expect ok
CREATE TABLE t_c5 AS SELECT * FROM (VALUES (1, 'a'), (2, NULL)) AS s(k, v);
-- @expect ok
COPY t_c5 FROM STDIN (FORMAT csv, HEADER true);
k,v
3,"a,""b"
4,
\.
-- @combination COPY with old options / autocommit {"family":"rare forms","number":6,"steps":2,"isBasic":true}
-- @expect ok
CREATE TABLE t_c6 AS SELECT * FROM (VALUES (1, 'a'), (2, NULL)) AS s(k, v);
-- @expect ok
COPY t_c6 FROM STDIN DELIMITER AS ';' NULL AS 'none' CSV HEADER QUOTE AS '''' ESCAPE AS '!' FORCE NOT NULL v ENCODING 'utf-8';
k;v
none;none
3;'x;!'y'
\.
-- @combination COPY BINARY / autocommit {"family":"rare forms","number":7,"steps":2,"isBasic":true}
-- @expect ok
CREATE TABLE t_c7 AS SELECT * FROM (VALUES (1, 'a'), (2, NULL)) AS s(k, v);
-- @data hex 5047434f50590aff0d0a00000000000000000000020000000400000003ffffffffffff
-- @expect ok
COPY t_c7 FROM STDIN BINARY;
-- @combination COPY TO STDOUT as CSV / autocommit {"family":"rare forms","number":8,"steps":1,"isBasic":true}
-- @delivery copy syntax=csv
-- @may-reject
-- @expect ok
SELECT '' AS empty, NULL::VARCHAR AS unset, 'a,"b' || chr(10) AS quoted;
-- @combination WITH NO DATA / autocommit {"family":"rare forms","number":9,"steps":1,"isBasic":true}
-- @expect ok
CREATE TABLE t_c9 (k, v) AS SELECT 1, 'a' WITH NO DATA;
-- @combination collation and compression / autocommit {"family":"rare forms","number":10,"steps":3,"isBasic":true}
-- @expect ok
CREATE TABLE t_c10 (k INTEGER USING COMPRESSION rle, v VARCHAR COLLATE NOCASE) ON COMMIT PRESERVE ROWS;
-- @expect ok
INSERT INTO t_c10 VALUES (1, 'a'), (1, 'A'), (2, 'b');
-- @expect ok
DELETE FROM t_c10 WHERE ascii(v) = 65 OR v = 'B';
-- @combination named constraints / autocommit {"family":"rare forms","number":11,"steps":2,"isBasic":true}
-- @expect ok
CREATE TABLE t_c11 (k INTEGER, CONSTRAINT once UNIQUE (k), CONSTRAINT positive CHECK (k > 0));
-- @expect constraint
INSERT INTO t_c11 VALUES (-1);
-- @combination foreign key actions / autocommit {"family":"rare forms","number":12,"steps":3,"isBasic":true}
-- @expect ok
CREATE TABLE parent_c12 (k INTEGER PRIMARY KEY);
-- @expect ok
CREATE TABLE t_c12 (k INTEGER, FOREIGN KEY (k) REFERENCES parent_c12 (k) ON UPDATE NO ACTION ON DELETE RESTRICT);
-- @expect constraint
INSERT INTO t_c12 VALUES (1);
-- @combination index options / autocommit {"family":"rare forms","number":13,"steps":3,"isBasic":true}
-- @expect ok
CREATE TABLE t_c13 AS SELECT * FROM (VALUES (1, 'a'), (2, NULL)) AS s(k, v);
-- @expect ok
CREATE INDEX IF NOT EXISTS i_c13 ON t_c13 USING art (v DESC) WITH (unused = 1);
-- @expect ok
COMMENT ON INDEX i_c13 IS 'by text';
-- @combination struct fields / autocommit {"family":"rare forms","number":14,"steps":3,"isBasic":true}
-- @expect ok
CREATE TABLE t_c14 AS SELECT {'a': 1, 'b': 'x'} AS s;
-- @expect ok
ALTER TABLE t_c14 ADD COLUMN s.c INTEGER;
-- @expect ok
ALTER TABLE t_c14 DROP COLUMN s.a;
-- @combination DROP TABLE IF EXISTS / autocommit {"family":"rare forms","number":15,"steps":3,"isBasic":true}
-- @expect ok
CREATE TABLE t_c15 AS SELECT * FROM (VALUES (1, 'a'), (2, NULL)) AS s(k, v);
-- @expect ok
DROP TABLE IF EXISTS t_c15;
-- @expect ok
DROP TABLE IF EXISTS t_c15;
-- @combination DROP SCHEMA CASCADE / autocommit {"family":"rare forms","number":16,"steps":3,"isBasic":true}
-- @expect ok
CREATE SCHEMA ${schema:s_c16};
-- @expect ok
CREATE TABLE ${schema:s_c16}.t AS SELECT 1 AS k;
-- @expect ok
DROP SCHEMA ${schema:s_c16} CASCADE;
-- @combination ALTER VIEW / autocommit {"family":"rare forms","number":17,"steps":2,"isBasic":true}
-- @expect ok
CREATE VIEW o_c17 AS SELECT 1 AS k;
-- @expect ok
ALTER VIEW o_c17 RENAME TO renamed_c17;
-- @combination enum from a query / autocommit {"family":"rare forms","number":18,"steps":1,"isBasic":true}
-- @expect ok
CREATE TYPE o_c18 AS ENUM (SELECT 'a');
-- @combination struct type / autocommit {"family":"rare forms","number":19,"steps":1,"isBasic":true}
-- @expect ok
CREATE TYPE o_c19 AS STRUCT(a INTEGER, b VARCHAR);
