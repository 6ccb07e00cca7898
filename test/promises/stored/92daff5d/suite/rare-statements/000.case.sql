-- goldeneye case 1
-- features: checked-writes, copy-options, copy-out-old-syntax, database-copied, described-table, explained-changes, integrity-checks, macro, merge-shorthand, prepare-in-sql, prepare-other-types, rare-forms, schema, sequence, update-row, user-type, variables, view
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session a
-- @spelling upper:c2 upper:c3 lower-keywords
-- @expect ok
CREATE TABLE t0 (c2 INTEGER PRIMARY KEY CHECK (c2 <> 1000000), c3 INTEGER CHECK (c3 + c3 <> 9), c4 STRUCT(f INTEGER, g VARCHAR[]));
-- @delivery extended
-- @params INTEGER '0', INTEGER '3', VARCHAR '{f: "0", g: NULL}', INTEGER '1', INTEGER '0', VARCHAR '{f: "3", g: NULL}', INTEGER '2', INTEGER '4', VARCHAR '{f: "0", g: NULL}', INTEGER '3', INTEGER '0', VARCHAR '{f: NULL, g: ["", "a long shared prefix 3"]}', INTEGER '4', INTEGER '3', VARCHAR '{f: "3", g: NULL}'
INSERT INTO t0 (c2, c3, c4) VALUES ($1::INTEGER, $2::INTEGER, $3::VARCHAR::STRUCT(f INTEGER, g VARCHAR[])), ($4::INTEGER, $5::INTEGER, $6::VARCHAR::STRUCT(f INTEGER, g VARCHAR[])), ($7::INTEGER, $8::INTEGER, $9::VARCHAR::STRUCT(f INTEGER, g VARCHAR[])), ($10::INTEGER, $11::INTEGER, $12::VARCHAR::STRUCT(f INTEGER, g VARCHAR[])), ($13::INTEGER, $14::INTEGER, $15::VARCHAR::STRUCT(f INTEGER, g VARCHAR[]));
-- @delivery prepared
-- @compare rows=bag because RETURNING has no order
MERGE INTO t0 USING (VALUES (1, 0, '{f: "3", g: NULL}'::STRUCT(f INTEGER, g VARCHAR[])), (7, 0, '{f: "2", g: ["a long shared prefix 3", NULL, "a long shared prefix 5"]}'::STRUCT(f INTEGER, g VARCHAR[])), (5, 3, '{f: NULL, g: ["a long shared prefix 5"]}'::STRUCT(f INTEGER, g VARCHAR[])), (0, 4, NULL::STRUCT(f INTEGER, g VARCHAR[])), (2, 4, '{f: NULL, g: ["", "a long shared prefix 3"]}'::STRUCT(f INTEGER, g VARCHAR[]))) AS s(c2, c3, c4) ON t0.c2 IS NOT DISTINCT FROM s.c2 WHEN NOT MATCHED THEN INSERT (c2) VALUES (s.c2) RETURNING *;
-- @delivery prepared params=binary
-- @params INTEGER '6', INTEGER '5', INTEGER '1', INTEGER '0'
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0 WHERE c2 IN ($1::INTEGER, $2::INTEGER, $3::INTEGER, $4::INTEGER);
-- @delivery prepared
CREATE SCHEMA IF NOT EXISTS ${schema:schema1};
CREATE SCHEMA IF NOT EXISTS ${schema:schema1};
-- @spelling quote:c4 lower-keywords
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0 WHERE c4.f IS NULL;
-- @session b
-- @compare rows=ordered because ORDER BY is total
SELECT column_name, column_type, min, max, count FROM (SUMMARIZE SELECT c2, c3 FROM t0);
-- @session a
-- @delivery copy results=binary syntax=old
-- @spelling lower-keywords
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0;
-- @session b
PREPARE p5 AS SELECT $1 AS x, typeof($1) AS t;
-- @compare rows=ordered because ORDER BY is total
EXECUTE p5('2'::INTEGER);
-- @compare rows=ordered because ORDER BY is total
EXECUTE p5('0'::INTEGER);
-- @compare rows=ordered because ORDER BY is total
EXECUTE p5('one');
-- @session a
-- @delivery pipeline
CREATE TABLE side6 (a INTEGER, b VARCHAR, c VARCHAR COLLATE NOCASE) ON COMMIT PRESERVE ROWS;
COPY side6 FROM STDIN DELIMITER AS ';' NULL AS 'none' CSV HEADER QUOTE AS '''' ESCAPE AS '!' FORCE NOT NULL c;
a;b;c
1;none;none
2;'x;!'y';z
\.
-- @spelling quote:c quote:side6
-- @compare rows=bag because no ORDER BY
SELECT a, b, c, c = 'Z' AS is_z FROM side6;
-- @delivery pipeline results=binary
EXPLAIN INSERT INTO t0 SELECT s.c2 AS c2, s.c3 AS c3, COALESCE(s.c4, NULL::STRUCT(f INTEGER, g VARCHAR[])) AS c4 FROM t0 AS s WHERE s.c2 IS NOT NULL ORDER BY s.c2 ON CONFLICT (c2) DO UPDATE SET c3 = excluded.c4.f - 1, c4 = COALESCE(excluded.c4, '{f: NULL, g: ["a long shared prefix 5"]}'::STRUCT(f INTEGER, g VARCHAR[]));
-- @delivery prepared
-- @spelling lower-keywords line-comment
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
-- @delivery prepared results=binary
EXPLAIN ANALYZE UPDATE t0 SET c3 = NULL WHERE t0.c2 IS DISTINCT FROM 0;
-- @delivery prepared results=binary fetch=2
-- @spelling lower-keywords line-comment
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
-- @session b
-- @delivery prepared
CREATE OR REPLACE TYPE type1 AS INTEGER;
-- @delivery prepared results=binary
-- @spelling lower-keywords
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS type1) AS x FROM (VALUES ('0'), ('1'), ('3')) AS v(s)) AS typed;
-- @delivery pipeline
DROP TYPE type1 CASCADE;
-- @session a
-- @delivery prepared
-- @spelling lower-keywords line-comment
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
-- @delivery extended
CREATE MACRO macro1 (p0) AS abs(p0);
-- @delivery pipeline
-- @compare rows=bag because no ORDER BY
SELECT macro1(c2) AS x, macro1(c3) AS y FROM t0;
-- @delivery prepared
-- @spelling quote:k lower-keywords line-comment
CREATE TABLE dependent1 (k INTEGER, v BIGINT);
-- @spelling upper:dependent1
INSERT INTO dependent1 (k) VALUES (3), (1);
-- @delivery prepared results=binary fetch=2
-- @compare rows=bag because no ORDER BY
SELECT * FROM dependent1;
CREATE VIEW view1 AS SELECT CASE WHEN k IN (0, 1) THEN k ELSE NULL::INTEGER END AS integer_0 FROM (SELECT CAST(i AS INTEGER) AS k FROM range(5) AS r(i)) AS numbers;
-- @session b
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT * FROM view1;
-- @session a
-- @delivery pipeline
CREATE OR REPLACE VIEW view1 AS SELECT k AS integer_0 FROM (SELECT CAST(i AS INTEGER) AS k FROM range(5) AS r(i)) AS numbers;
-- @session b
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT * FROM view1;
-- @session a
SET VARIABLE value7 = (SELECT [min(c2), max(c2)] FROM t0);
-- @compare rows=ordered because ORDER BY is total
SELECT count(*) AS row_count FROM t0 WHERE c2 IN getvariable('value7');
-- @delivery prepared
RESET VARIABLE value7;
-- @spelling lower-keywords line-comment
-- @compare rows=ordered because ORDER BY is total
SELECT getvariable('value7') AS x;
ATTACH DATABASE ':memory:' AS ${db:source8};
-- @delivery extended
-- @spelling quote:t
CREATE TABLE ${db:source8}.t AS SELECT c2, c3 FROM t0 WITH DATA;
-- @spelling line-comment
ATTACH ':memory:' AS ${db:copy9};
COPY FROM DATABASE ${db:source8} TO ${db:copy9} (SCHEMA);
COPY FROM DATABASE ${db:source8} TO ${db:copy9} (DATA);
-- @spelling line-comment
DETACH DATABASE IF EXISTS ${db:source8};
-- @compare rows=bag because no ORDER BY
SELECT * FROM ${db:copy9}.t;
-- @spelling lower-keywords line-comment
UPDATE t0 AS u SET (c3) = ROW(u.c3 + 1);
-- @delivery extended results=binary
-- @spelling lower-keywords line-comment
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
PREPARE p10 AS SELECT c2, c3, c4 FROM t0 WHERE c2 >= $1::INTEGER;
-- @compare rows=bag because no ORDER BY
EXECUTE p10('1'::INTEGER);
DEALLOCATE PREPARE p10;
-- @delivery prepared
-- @expect binder
EXECUTE p10('1'::INTEGER);
-- @delivery prepared
CREATE SEQUENCE sequence1;
-- @compare rows=ordered because at most one row
SELECT max(nextval('sequence1')) AS x FROM range(2) AS r(i);
CREATE SEQUENCE sequence2 INCREMENT BY -1 MINVALUE 1 MAXVALUE 6 CYCLE START 2;
-- @compare rows=ordered because at most one row
SELECT nextval('sequence2') AS x, currval('sequence2') AS y;
-- @session b
-- @delivery prepared
-- @spelling lower-keywords line-comment
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
-- @delivery prepared results=binary
-- @params INTEGER '1'
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0 WHERE c2 IN ($1::INTEGER);
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT * FROM view1;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT a.c4 AS x0 FROM t0 AS a;
