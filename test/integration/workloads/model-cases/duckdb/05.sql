-- goldeneye case 1
-- features: checked-writes, commit, compound-key, copy-in, copy-in-text, dependent-object, drop-object, generated-column, generated-query, index, integrity-checks, invalid-row, literal, mixed-case-names, read-elsewhere, reopen, rollback, scratch-database, sequence, several-keys, type-array, type-blob, type-boolean, type-double, type-hugeint, type-integer, type-interval, type-list, type-map, type-struct, type-timestamptz, type-usmallint, type-uuid, unique-index, user-type, wal-replay
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session storage
-- @node leader
ATTACH '${dir:files}/store.duckdb' AS ${db:store} (ROW_GROUP_SIZE 2048, STORAGE_VERSION 'latest');
-- @session a
USE ${db:store}.main;
-- @session b
USE ${db:store}.main;
-- @session a
-- @expect ok
CREATE TABLE t0 (c2 INTEGER, c3 DATE[] NOT NULL, c4 INTEGER NOT NULL, c5 VARCHAR[2] NOT NULL, c6 TIMESTAMP WITH TIME ZONE NOT NULL, c7 INTEGER GENERATED ALWAYS AS (CASE WHEN NOT (c2 BETWEEN 1 AND c4 AND c4 = 2) THEN c2 ELSE 0 END), c8 INTEGER GENERATED ALWAYS AS (c2) VIRTUAL, c9 BLOB, c10 INTEGER GENERATED ALWAYS AS (CASE WHEN c8 <= 0 THEN c2 ELSE 2 END), c11 UUID NOT NULL, CONSTRAINT k12 UNIQUE (c2, c4));
-- @session storage
CHECKPOINT ${db:store};
-- @session a
-- @delivery extended
INSERT INTO t0 (c2, c3, c4, c5, c6, c9, c11) VALUES (1, '[''2024-02-29'', NULL, ''infinity'']'::DATE[], 1, '[''NULL'', '''']'::VARCHAR[2], '2024-02-29 12:34:56.000001+05:30'::TIMESTAMP WITH TIME ZONE, '\xca\x54\xd8\xea'::BLOB, 'fa8d4a84-5d32-0734-35ed-dce6a71eb03b'::UUID);
-- @session storage
CHECKPOINT ${db:store};
-- @session a
CREATE TABLE t13 (c15 DOUBLE NOT NULL PRIMARY KEY, c16 INTEGER NOT NULL UNIQUE, c17 INTEGER GENERATED ALWAYS AS (c16), c18 DOUBLE[], c19 HUGEINT, c20 INTEGER GENERATED ALWAYS AS (c16), c21 BOOLEAN, c22 INTERVAL NOT NULL);
INSERT INTO t13 (c15, c16, c18, c19, c21, c22) VALUES ('0'::DOUBLE, 1, '[]'::DOUBLE[], 2, NULL, '4 days 12:50:21.834365'::INTERVAL), ('-2'::DOUBLE, 2, '[NULL]'::DOUBLE[], '-170141183460469231731687303715884105728'::HUGEINT, true, '-2147483648 months'::INTERVAL), ('10'::DOUBLE, 10000, '[nan, -0.0, inf, NULL, 0.1]'::DOUBLE[], 1, false, '00:00:00'::INTERVAL), ('nan'::DOUBLE, -1, '[]'::DOUBLE[], 8, false, '5 days 07:35:46.185712'::INTERVAL), ('9'::DOUBLE, 0, '[]'::DOUBLE[], 1, true, '3 days 17:54:43.303614'::INTERVAL);
CREATE UNIQUE INDEX I23 ON t0 (c11);
-- @delivery prepared
CREATE TYPE TYPE1 AS ENUM ('middle', 'größe', 'high', 'low', 'two words');
-- @session b
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS type1) AS x FROM (VALUES ('middle'), ('größe'), ('high'), ('low'), ('two words')) AS v(s)) AS typed;
-- @session a
CREATE TABLE DEPENDENT1 (k INTEGER, v Type1);
INSERT INTO Dependent1 (k, v) VALUES (0, 'low'), (0, 'high');
-- @session b
-- @delivery pipeline results=binary
-- @compare rows=bag because no ORDER BY
SELECT * FROM "Dependent1";
-- @session a
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0 WHERE c4 IS DISTINCT FROM '1'::INTEGER;
DROP TYPE TYPE1 CASCADE;
-- @session storage
SELECT * FROM ${db:store}.main.t0;
SELECT * FROM ${db:store}.main.t13;
SELECT * FROM ${db:store}.main.DEPENDENT1;
DETACH ${db:store};
ATTACH '${dir:files}/store.duckdb' AS ${db:store} (ROW_GROUP_SIZE 2048, STORAGE_VERSION 'latest');
BEGIN;
COPY (SELECT coalesce(first(content), ''::BLOB) FROM read_blob('${dir:files}/store.duckdb')) TO '${dir:files}/copy_11_1.duckdb' (FORMAT blob);
COPY (SELECT coalesce(first(content), ''::BLOB) FROM read_blob('${dir:files}/store.duckdb.wal')) TO '${dir:files}/copy_11_1.duckdb.wal' (FORMAT blob);
COMMIT;
DETACH ${db:store};
ATTACH '${dir:files}/copy_11_1.duckdb' AS ${db:store} (ROW_GROUP_SIZE 2048, STORAGE_VERSION 'latest');
SELECT * FROM ${db:store}.main.t0;
SELECT * FROM ${db:store}.main.t13;
SELECT * FROM ${db:store}.main.DEPENDENT1;
-- @session a
CREATE OR REPLACE TYPE "Type1" AS INTEGER;
-- @session b
-- @delivery prepared fetch=7
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS type1) AS x FROM (VALUES ('0'), ('1'), ('3')) AS v(s)) AS typed;
-- @session a
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0;
-- @delivery extended
-- @expect ok
BEGIN;
-- @delivery pipeline
SELECT count(*) AS row_count FROM t0;
-- @session storage
CHECKPOINT ${db:store};
-- @session a
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS type1) AS x FROM (VALUES ('0'), ('1'), ('3')) AS v(s)) AS typed;
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS "Type1") AS x FROM (VALUES ('0'), ('1'), ('3')) AS v(s)) AS typed;
-- @session a
ALTER TABLE t0 ADD COLUMN c24 Type1;
-- @session b
-- @delivery pipeline results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0;
-- @session a
COMMIT;
-- @expect ok
BEGIN;
-- @delivery pipeline
SELECT count(*) AS row_count FROM t0;
-- @session storage
CHECKPOINT ${db:store};
-- @session a
CREATE TABLE Dependent1 (k INTEGER, v type1);
-- @delivery prepared
INSERT INTO dependent1 (k, v) VALUES (1, '1'), (3, '0'), (1, '3'), (3, NULL);
-- @compare rows=bag because no ORDER BY
SELECT * FROM dependent1;
-- @compare rows=bag because no ORDER BY
SELECT c15, c16, c17, c18, c19, c20, c21, c22 FROM t13;
COPY t0 (c2, c4, c6, c9, c11) FROM STDIN (FORMAT text);
2	2	2074-04-19 16:11:34.718479+00	\\x2e4f2f	80000000-0000-0000-0000-000000000000
1	10000	2076-05-12 14:25:59.534643+00	\N	68e40096-3bf2-2950-c05e-62580b5d6e8f
\.
-- @session storage
CHECKPOINT ${db:store};
-- @session a
ROLLBACK;
-- @delivery prepared
CREATE SEQUENCE sequence1 INCREMENT 1000 START 2;
-- @delivery prepared results=binary
-- @compare rows=ordered because at most one row
SELECT max(nextval('sequence1')) AS x FROM range(2) AS r(i);
ALTER SEQUENCE sequence1 OWNED BY t13;
-- @session storage
SELECT * FROM ${db:store}.main.t0;
SELECT * FROM ${db:store}.main.t13;
SELECT * FROM ${db:store}.main.DEPENDENT1;
DETACH ${db:store};
ATTACH '${dir:files}/copy_11_1.duckdb' AS ${db:store} (ROW_GROUP_SIZE 2048, STORAGE_VERSION 'latest');
SELECT * FROM ${db:store}.main.t0;
SELECT * FROM ${db:store}.main.t13;
SELECT * FROM ${db:store}.main.DEPENDENT1;
-- @session b
-- @delivery pipeline results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11, c24 FROM t0;
-- @delivery extended results=binary fetch=2
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11, c24 FROM t0 WHERE c2 = '10000'::INTEGER;
-- @compare rows=bag because no ORDER BY
SELECT c15, c16, c17, c18, c19, c20, c21, c22 FROM t13;
-- @compare rows=bag because no ORDER BY
SELECT c21, c20, c17, c22, c19, c16, c15, c18 FROM t13 WHERE c16 = 5;
-- @compare rows=bag because no ORDER BY
SELECT a.c11 AS x0, nullif(a.c9, a.c9) AS x1, CASE WHEN '1'::INTEGER BETWEEN least(a.c8, 2) AND greatest(a.c8, 2) THEN a.c8 ELSE '1'::INTEGER END AS x2, a.c5 AS x3 FROM t0 AS a WHERE (a.c11 NOT IN [NULL::UUID, '7fffffff-ffff-ffff-ffff-ffffffffffff'::UUID]);
