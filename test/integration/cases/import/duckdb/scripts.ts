/** Scripts that DuckDB accepts as written. Each is self-contained, and `#` stands for a unique suffix. */
export const SCRIPTS: readonly string[] = String.raw`
CREATE TABLE t# (w INTEGER, d INTEGER GENERATED ALWAYS AS (w * 2), s VARCHAR); INSERT INTO t# VALUES (3, @text); FROM t#
CREATE TABLE t# (i INTERVAL, n NUMERIC, ts TIMESTAMP(3)); INSERT INTO t# VALUES (INTERVAL '2' DAY, 1.23456, '2020-01-01 01:02:03.4567'); FROM t#
CREATE TABLE t# (b BLOB, c BLOB); INSERT INTO t# VALUES ('\x00ff', '\xAA'); SELECT *, B'101' FROM t#
CREATE TYPE money AS DECIMAL(9, 2); CREATE TABLE t# (m money); INSERT INTO t# VALUES (1.005); FROM t#; DROP TABLE t#; DROP TYPE money
CREATE TABLE p# (id INT PRIMARY KEY); CREATE TABLE t# (id INT REFERENCES p# (id)); ALTER TABLE p# ADD COLUMN s TEXT; INSERT INTO p# VALUES (1, @text); INSERT INTO t# VALUES (1); DESCRIBE t#
CREATE TABLE t# (s TEXT COLLATE nocase.noaccent); INSERT INTO t# VALUES ('Ä'); FROM t# WHERE s = 'a'
SELECT pg_typeof(1); SELECT 7 / 2, avg(1), extract(second FROM TIME '01:02:03.5')
CREATE TABLE t# AS SELECT @text AS name, {'a': @text} AS s; SELECT name.upper() AS a, t#.name.lower().len() AS b, s.a.upper() AS c FROM t#
SELECT n.sum() AS a, n.max().abs() AS b FROM range(3) r(n); SELECT [x.upper() FOR x IN [@text]] AS a, list_transform([1], lambda y: y.add(1)) AS b
CREATE MACRO m#(a) AS a || '!'; SELECT s.m#() AS a, main.m#(s) AS b, s.upper().m#() AS c FROM (SELECT @text AS s)
CREATE SCHEMA s#; CREATE MACRO s#.m(a) AS a + 1; SELECT s#.m(1) AS a, s#.upper() AS b FROM (SELECT 'a' AS s#)
CREATE TEMP TABLE t# AS SELECT @text AS s; ALTER TABLE temp.t# RENAME TO u#; FROM u#; CREATE TABLE t# AS SELECT 2 AS n; FROM t#
CREATE TEMP TABLE t# AS SELECT 1 AS n; CREATE TABLE t# AS SELECT 2 AS n; FROM t#; BEGIN; DROP TABLE t#; ROLLBACK; FROM t#; DROP TABLE t#; FROM t#
CREATE TEMP VIEW t# AS SELECT 1 AS n; ALTER VIEW t# RENAME TO u#; FROM u#; FROM main.u#; FROM temp.main.u#
CREATE TEMP TABLE t# (n INT); CREATE INDEX i# ON t# (n); DROP INDEX i#; CREATE TEMP SEQUENCE q#; SELECT nextval('q#') AS n
CREATE TEMP MACRO t#(a) AS a + 1; CREATE TABLE t# AS SELECT t#(1) AS n; FROM t#
CREATE SCHEMA s#; CREATE TABLE t# AS SELECT 1 AS n; ALTER TABLE t# RENAME TO u#; USE s#; FROM u#; USE main
CREATE SCHEMA s#; CREATE MACRO m#() AS 1; CREATE TYPE e# AS ENUM ('a'); CREATE SEQUENCE q#; SET search_path = 's#'; SELECT m#() AS a, 'a'::e# AS b, nextval('q#') AS c; RESET search_path
CREATE SCHEMA s#; CREATE TABLE s#.t AS SELECT 1 AS n; CREATE VIEW s#.v AS FROM t; FROM s#.v; SELECT s#.t.n, memory.s#.t.n AS m FROM memory.s#.t
CREATE SCHEMA s#; CREATE TABLE s#.p (id INT PRIMARY KEY); CREATE TABLE s#.c (id INT REFERENCES s#.p (id)); CREATE INDEX i ON s#.c (id); DROP INDEX s#.i; COMMENT ON COLUMN s#.c.id IS @text
ATTACH ':memory:' AS d#; CREATE TABLE t# AS SELECT 1 AS n; USE d#; CREATE TABLE u AS FROM memory.t#; FROM memory.main.t#; USE memory; FROM d#.u; DETACH d#
ATTACH 'd#.db'; CREATE TABLE d#.t AS SELECT 'd#.db' AS s; DETACH d#; ATTACH 'd#.db' (READ_ONLY); SELECT len(s) AS n FROM d#.t
CREATE TABLE t# AS SELECT 1 AS n, @text AS s; COPY t# TO 'parts' (FORMAT parquet, PARTITION_BY (n), OVERWRITE_OR_IGNORE); SELECT *, len('parts') AS l FROM read_parquet('parts/*/*.parquet'); FROM './parts/**/*.parquet'
COPY (SELECT 1 AS n) TO 'f#_1.csv'; COPY (SELECT 2 AS n) TO 'f#_2.csv'; FROM 'f#_*.csv' ORDER BY n; SELECT f#_1.n FROM "f#_1.csv"; FROM read_csv(['f#_1.csv', 'f#_2.csv'], names = ['f#_1.csv'])
COPY (SELECT 1 AS n) TO 'f#.csv'; FROM f#.csv; SET VARIABLE f = 'f#.csv'; FROM read_csv(getvariable('f'))
CREATE TABLE t# AS SELECT 1 AS n; CREATE MACRO m#(x) AS TABLE FROM query_table(x); FROM m#('t#'); FROM query('FROM t#')
CREATE TABLE t# AS SELECT 1 AS n, 'a' AS s; PIVOT t# ON s USING sum(n); UNPIVOT t# ON n; SUMMARIZE t#; SELECT t# FROM t#; PRAGMA table_info('t#'); FROM a: t#
CREATE TABLE t# (n INT PRIMARY KEY, s TEXT); INSERT INTO t# BY NAME SELECT 1 AS n; INSERT INTO t# VALUES (1, @text) ON CONFLICT DO UPDATE SET s = excluded.s.upper(); MERGE INTO t# USING (SELECT 2 AS n) USING (n) WHEN NOT MATCHED THEN INSERT BY NAME; FROM t#
WITH RECURSIVE c(a, b) USING KEY (a) AS (SELECT 1, 0 UNION ALL SELECT c.a, c.b + 1 FROM c, recurring.c r WHERE c.b < 2) FROM c
CREATE TYPE e# AS ENUM ('a', 'b'); CREATE TABLE t# (e e#[], s STRUCT(e e#)); SELECT enum_range(NULL::e#) AS a; PIVOT (SELECT 'a' AS s) ON s IN e#
`
  .trim()
  .split('\n')
