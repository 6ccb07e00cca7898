-- goldeneye case 1
-- features: checked-writes, copy-options, copy-out-old-syntax, database-copied, described-table, explained-changes, index, integrity-checks, macro, merge-shorthand, prepare-in-sql, prepare-other-types, rare-forms, schema, sequence, update-row, user-type, variables, view
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session faults
CREATE TABLE kept_parent (id INTEGER PRIMARY KEY, code VARCHAR NOT NULL UNIQUE, amount INTEGER DEFAULT 7 CHECK (amount > 0));
CREATE TABLE kept_child (parent INTEGER REFERENCES kept_parent (id));
INSERT INTO kept_parent (id, code) VALUES (1, 'a'), (2, '');
INSERT INTO kept_child VALUES (1), (1), (NULL);
CREATE TABLE kept_indexed (id INTEGER, label VARCHAR);
CREATE UNIQUE INDEX kept_unique ON kept_indexed (id);
CREATE INDEX kept_expression ON kept_indexed (lower(label));
INSERT INTO kept_indexed VALUES (1, 'A'), (2, 'B'), (3, NULL);
DELETE FROM kept_indexed WHERE id = 2;
CREATE TABLE kept_altered (id INTEGER, gone INTEGER, earlier VARCHAR);
INSERT INTO kept_altered VALUES (1, 2, 'x');
ALTER TABLE kept_altered DROP COLUMN gone;
COMMENT ON TABLE kept_altered IS 'a table';
COMMENT ON COLUMN kept_altered.id IS 'a column';
CREATE TABLE kept_dropped (id INTEGER);
CREATE SCHEMA ${schema:kept_empty};
CREATE SCHEMA ${schema:kept};
CREATE TABLE ${schema:kept}."Kept Empty" (id INTEGER);
CREATE TABLE kept_viewed AS SELECT 1 AS id;
CREATE VIEW kept_view (twice) AS SELECT id * 2 FROM kept_viewed;
COMMENT ON VIEW kept_view IS 'a view';
CREATE SEQUENCE kept_unused INCREMENT BY 3 MINVALUE 5 MAXVALUE 50 START 8 CYCLE;
COMMENT ON SEQUENCE kept_unused IS 'a sequence';
CREATE SEQUENCE kept_ids;
CREATE TABLE kept_numbered (id BIGINT DEFAULT nextval('kept_ids'), label VARCHAR);
INSERT INTO kept_numbered (label) VALUES ('a'), ('b');
CREATE TYPE kept_mood AS ENUM ('sad', 'glad');
CREATE TYPE kept_point AS STRUCT(x INTEGER, y INTEGER);
CREATE MACRO kept_add(a, b := 5) AS a + b;
CREATE MACRO kept_rows(n) AS TABLE SELECT n AS id;
CREATE TABLE kept_computed (id INTEGER, label VARCHAR COLLATE NOCASE, twice INTEGER AS (id * 2));
INSERT INTO kept_computed (id, label) VALUES (1, 'A');
CREATE TABLE kept_values (huge HUGEINT, exact DECIMAL(38, 10), ratio DOUBLE, bytes BLOB, nanos TIMESTAMP_NS, span INTERVAL, list VARCHAR[], pair STRUCT(x INTEGER), lookup MAP(VARCHAR, INTEGER), size ENUM('s', 'l'), body VARCHAR);
INSERT INTO kept_values VALUES (170141183460469231731687303715884105727, 0.0000000001, 'NaN', '\x00\xFF', '2000-01-01 00:00:00.123456789', '1 month 2 days', ['', NULL], {'x': NULL}, MAP {'k': 1}, 'l', repeat('long ', 2000));
ATTACH '${dir:kept}/kept.duckdb' AS ${db:kept_file};
CREATE TYPE ${db:kept_file}.main.kept_file_size AS ENUM ('small', 'large');
CREATE TABLE ${db:kept_file}.main.kept_file_rows (id INTEGER PRIMARY KEY);
INSERT INTO ${db:kept_file}.main.kept_file_rows VALUES (1), (2);
ATTACH ':memory:' AS ${db:kept_memory};
CREATE TYPE ${db:kept_memory}.main.kept_memory_size AS ENUM ('small', 'large');
CREATE TABLE ${db:kept_memory}.main.kept_memory_rows (id INTEGER PRIMARY KEY);
INSERT INTO ${db:kept_memory}.main.kept_memory_rows VALUES (1), (2);
-- @session a
-- @expect ok
CREATE TABLE t0 (c2 TINYINT DEFAULT '0', c3 INTEGER DEFAULT 0 CHECK (c3 + c3 <> 9), c4 TINYINT, c5 TINYINT DEFAULT '1', CONSTRAINT k6 PRIMARY KEY (c2));
INSERT INTO t0 (c2, c3, c4, c5) VALUES (0, 2, 2, 0), (1, 0, 1, NULL), (2, 0, 4, NULL), (3, 2, NULL, 1), (4, 2, 2, 1);
-- @session b
CREATE INDEX I7 ON t0 ((CASE WHEN c2 IS NULL THEN c2 END)) WITH (a = 1);
-- @delivery pipeline results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0;
-- @session a
-- @delivery extended
ATTACH DATABASE ':memory:' AS ${db:source8};
-- @delivery extended
CREATE TABLE ${db:source8}.t AS SELECT c2, c3, c4, c5 FROM t0 WITH DATA;
-- @delivery prepared
ATTACH ':memory:' AS ${db:copy9};
COPY FROM DATABASE ${db:source8} TO ${db:copy9} (SCHEMA);
COPY FROM DATABASE ${db:source8} TO ${db:copy9} (DATA);
-- @delivery pipeline
DETACH DATABASE IF EXISTS ${db:source8};
-- @session faults
-- @fault drop-sessions
-- @fault kill follower
INSERT INTO kept_parent (id, code) VALUES (3, 'c');
UPDATE kept_indexed SET label = 'C' WHERE id = 3;
ALTER TABLE kept_altered RENAME COLUMN earlier TO later;
ALTER TABLE kept_altered ADD COLUMN added INTEGER DEFAULT 5;
DROP TABLE kept_dropped;
CREATE TABLE kept_new AS SELECT 1 AS id;
DELETE FROM ${db:kept_file}.main.kept_file_rows WHERE id = 1;
DELETE FROM ${db:kept_memory}.main.kept_memory_rows WHERE id = 1;
-- @session a
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT * FROM ${db:copy9}.t;
-- @session b
SET VARIABLE value10 = (SELECT [min(c3), max(c3)] FROM t0);
-- @delivery extended results=binary
-- @compare rows=ordered because ORDER BY is total
SELECT count(*) AS row_count FROM t0 WHERE c3 IN getvariable('value10');
RESET VARIABLE value10;
-- @delivery extended
-- @compare rows=ordered because ORDER BY is total
SELECT getvariable('value10') AS x;
-- @delivery prepared results=binary
-- @compare rows=ordered because ORDER BY is total
SELECT column_name, "null" FROM (DESCRIBE t0) ORDER BY ALL;
-- @delivery prepared results=binary
EXPLAIN UPDATE t0 SET c3 = c3 + 2, c2 = 2;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0;
-- @delivery prepared
EXPLAIN ANALYZE UPDATE t0 SET c3 = 3, c4 = 3, c5 = NULL WHERE t0.c5 > 1;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0;
-- @session a
UPDATE t0 AS u SET (c3) = ROW(u.c3 + 1);
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0;
-- @delivery prepared
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
CREATE TABLE side11 (a INTEGER, b VARCHAR, c VARCHAR COLLATE NOCASE) ON COMMIT PRESERVE ROWS;
COPY side11 FROM STDIN DELIMITER AS ';' NULL AS 'none' CSV HEADER QUOTE AS '''' ESCAPE AS '!' FORCE NOT NULL c;
a;b;c
1;none;none
2;'x;!'y';z
\.
-- @compare rows=bag because no ORDER BY
SELECT a, b, c, c = 'Z' AS is_z FROM side11;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0;
-- @delivery extended
COMMIT;
-- @session b
CREATE SEQUENCE sequence1 MINVALUE -2 MAXVALUE 4 CYCLE;
-- @compare rows=ordered because at most one row
SELECT nextval('Sequence1') AS x;
CREATE OR REPLACE SEQUENCE Sequence1 NO MAXVALUE START WITH 3;
-- @compare rows=ordered because at most one row
SELECT nextval('sequence1') AS x;
-- @session a
CREATE VIEW view1 (renamed) AS SELECT k - 1 AS integer_0 FROM (SELECT CAST(i AS INTEGER) AS k FROM range(5) AS r(i)) AS numbers;
-- @compare rows=bag because no ORDER BY
SELECT * FROM view1;
-- @delivery extended
ALTER VIEW "View1" RENAME TO "View2";
-- @session b
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT * FROM view2;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0;
-- @session a
-- @delivery extended
CREATE FUNCTION MACRO1 (p0) AS CASE WHEN p0 IS NULL THEN 'ab'::VARCHAR END, (p0, p1) AS (p0 || 'b');
-- @compare rows=bag because no ORDER BY
SELECT macro1('a long shared prefix 4'::VARCHAR) AS x, MACRO1('a long shared prefix 4'::VARCHAR, 'a'::VARCHAR) AS y;
-- @delivery extended
CREATE MACRO macro2 (p0) AS coalesce("Macro1"(p0, p0), substring(concat(p0, p0), 1, 30)), (p0, p1) AS coalesce(Macro1(p1), least(p0, 'a'::VARCHAR));
-- @session b
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT "Macro2"('a long shared prefix 3'::VARCHAR, 'a'::VARCHAR) AS x, MACRO2('a'::VARCHAR, 'a long shared prefix 3'::VARCHAR) AS y;
-- @delivery pipeline
PREPARE p12 AS SELECT c2, c3, c4, c5 FROM t0 WHERE c2 >= 2;
-- @compare rows=bag because no ORDER BY
EXECUTE p12;
DEALLOCATE PREPARE p12;
-- @delivery extended
-- @expect binder
EXECUTE p12;
-- @delivery copy results=binary syntax=old
-- @compare rows=bag because no ORDER BY
SELECT c3 FROM t0;
-- @session a
-- @delivery extended
CREATE TYPE type1 AS VARCHAR;
-- @session b
-- @delivery pipeline
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS type1) AS x FROM (VALUES ('a'), ('ab'), ('a long shared prefix 3')) AS v(s)) AS typed;
-- @session a
CREATE OR REPLACE TYPE type1 AS INTEGER[];
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS TYPE1) AS x FROM (VALUES ('[]'), ('[NULL]'), ('["3", NULL, "5"]')) AS v(s)) AS typed;
-- @session faults
-- @fault drop-sessions
-- @fault kill follower
-- @session b
MERGE INTO t0 USING (VALUES ('6'::TINYINT, 6, '2'::TINYINT, '3'::TINYINT)) AS s(c2, c3, c4, c5) USING (c3) WHEN MATCHED AND t0.c2 <= 4 THEN UPDATE BY NAME WHEN MATCHED THEN DO NOTHING;
-- @session faults
-- @fault drop-sessions
-- @fault kill follower
-- @session b
-- @delivery prepared fetch=2
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0;
PREPARE p13 AS SELECT $1 AS x, typeof($1) AS t;
-- @delivery extended
-- @compare rows=ordered because ORDER BY is total
EXECUTE p13('4'::TINYINT);
-- @compare rows=ordered because ORDER BY is total
EXECUTE p13('one');
-- @delivery extended
CREATE SCHEMA ${schema:schema1};
CREATE SCHEMA IF NOT EXISTS ${schema:schema1};
-- @session faults
-- @fault drop-sessions
-- @fault use-recovered
INSERT INTO kept_parent (id, code) VALUES (4, 'd');
-- @expect constraint
INSERT INTO kept_parent VALUES (1, 'e', 1);
-- @expect constraint
INSERT INTO kept_parent VALUES (5, 'c', 1);
-- @expect constraint
INSERT INTO kept_parent VALUES (6, 'f', 0);
-- @expect constraint
INSERT INTO kept_child VALUES (9);
-- @expect constraint
INSERT INTO kept_indexed VALUES (1, 'D');
INSERT INTO kept_indexed VALUES (2, 'E');
SELECT label FROM kept_indexed WHERE id = 3;
SELECT id, later, added FROM kept_altered;
SELECT twice FROM kept_view;
INSERT INTO kept_numbered (label) VALUES ('c');
SELECT count(DISTINCT id) AS ids FROM kept_numbered;
SELECT kept_add(id) AS total FROM kept_rows(1);
INSERT INTO kept_computed (id, label) VALUES (2, 'a');
SELECT twice FROM kept_computed WHERE label = 'a';
INSERT INTO ${db:kept_file}.main.kept_file_rows VALUES (1);
INSERT INTO ${db:kept_memory}.main.kept_memory_rows VALUES (1);
-- @session b
-- @delivery prepared
CREATE SCHEMA IF NOT EXISTS ${schema:schema1};
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0;
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5 FROM t0 WHERE c2 = 3;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT * FROM view2;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT a3.x1 AS x0, a3.x3 AS x1, sum(nullif(a3.x3, a3.x3) ORDER BY nullif(a3.x3, a3.x3)) OVER (PARTITION BY a3.x1 ORDER BY a3.x3 ASC) AS x2 FROM (SELECT ((NOT (a2.x3 BETWEEN a2.x3 AND a2.x4))) AS x0, ((NOT (a2.x3 NOT BETWEEN a2.x3 AND a2.x4))) AS x1, sum(DISTINCT CASE WHEN a2.x1 IS NULL THEN a2.x4 END) FILTER (WHERE a2.x3 IN ('0'::TINYINT)) OVER (PARTITION BY if(if(false, false, true), a2.x1, a2.x1) ORDER BY a2.x2 NULLS FIRST RANGE BETWEEN UNBOUNDED PRECEDING AND CURRENT ROW) AS x2, arbitrary(DISTINCT a2.x3 ORDER BY a2.x3 ASC) OVER (PARTITION BY a2.x0 ORDER BY a2.x3 GROUPS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING) AS x3, count(*) OVER w2 AS x4 FROM (SELECT a.c2 AS x0, CASE WHEN false THEN nullif(a.c5, a.c5) ELSE a.c5 END AS x1, a.c3 AS x2, a.c5 AS x3, a.c4 AS x4 FROM t0 AS a WHERE ((a.c3, '🦆') < (([NULL, 1]::INTEGER[])[-1], list_aggr(['duck']::VARCHAR[], 'max')))) AS a2 WHERE a2.x0 = '0'::TINYINT WINDOW w2 AS (PARTITION BY a2.x3 ORDER BY greatest(a2.x2)) INTERSECT SELECT ((NOT (a2.x3 BETWEEN a2.x3 AND a2.x4))) AS x0, ((NOT (a2.x3 NOT BETWEEN a2.x3 AND a2.x4))) AS x1, sum(DISTINCT CASE WHEN a2.x0 IS NULL THEN a2.x4 END) FILTER (WHERE a2.x3 IN ('0'::TINYINT)) OVER (PARTITION BY if(if(false, false, true), a2.x1, a2.x1) ORDER BY a2.x2 NULLS FIRST RANGE BETWEEN UNBOUNDED PRECEDING AND CURRENT ROW) AS x2, arbitrary(DISTINCT a2.x3 ORDER BY a2.x3 ASC) OVER (PARTITION BY a2.x0 ORDER BY a2.x3 GROUPS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING) AS x3, count(*) OVER w1 AS x4 FROM (SELECT a.c2 AS x0, CASE WHEN false THEN nullif(a.c5, a.c5) ELSE a.c5 END AS x1, a.c3 AS x2, a.c5 AS x3, a.c4 AS x4 FROM t0 AS a WHERE ((a.c3, '🦆') < (([NULL, 1]::INTEGER[])[-1], list_aggr(['duck']::VARCHAR[], 'max')))) AS a2 WHERE a2.x0 = '0'::TINYINT WINDOW w1 AS (PARTITION BY a2.x3 ORDER BY greatest(a2.x2))) AS a3 ASOF LEFT JOIN ((SELECT CASE WHEN '1'::TINYINT NOT BETWEEN '-128'::TINYINT AND a4.c4 THEN a4.c4 ELSE '1'::TINYINT END AS x0, CASE WHEN '1'::TINYINT NOT BETWEEN '2'::TINYINT AND a4.c4 THEN a4.c4 ELSE '1'::TINYINT END AS x1 FROM t0 AS a4) AS a5 ASOF JOIN t0 AS a6 ON a5.x0 > a6.c4 AND a5.x1 = a6.c4) ON a3.x3 < a6.c4;
