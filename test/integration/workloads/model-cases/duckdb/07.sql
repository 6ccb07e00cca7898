-- goldeneye case 1
-- features: checked-writes, checkpoint, create-object-again, dependent-object, drop-object, generated-query, identical-write, insert-or-ignore, integrity-checks, literal, macro, merge-by-source, mixed-case-names, parameter, parquet-round-trip, read-elsewhere, repetition, schema, scratch-database, table-replaced, target-alias, type-decimal, type-integer, user-type, wal-replay
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session storage
-- @node leader
ATTACH '${dir:files}/store.duckdb' AS ${db:store} (ROW_GROUP_SIZE 2048, BLOCK_SIZE 16384);
-- @session a
USE ${db:store}.main;
-- @session b
USE ${db:store}.main;
-- @session a
-- @expect ok
CREATE TABLE t0 (c2 INTEGER NOT NULL, c3 DECIMAL(18,2), c4 DECIMAL(18,2));
INSERT INTO t0 (c2, c3, c4) VALUES (0, 4.25, 10.00), (10000, 9.00, 4.25);
-- @session b
-- @delivery prepared
CREATE SCHEMA ${db:store}."Schema1";
-- @delivery prepared
CREATE TABLE ${db:store}.schema1.t5 (c7 INTEGER NOT NULL, c8 DECIMAL(18,2), c9 DECIMAL(18,2));
-- @delivery prepared
-- @params INTEGER '2', DECIMAL(18,2) '-2.00', DECIMAL(18,2) '-2.00', INTEGER '1', DECIMAL(18,2) '10.00', DECIMAL(18,2) '4.25', INTEGER '0', DECIMAL(18,2) '9.00', DECIMAL(18,2) NULL, INTEGER '-1', DECIMAL(18,2) NULL, DECIMAL(18,2) '0.00', INTEGER '10000', DECIMAL(18,2) '-2.00', DECIMAL(18,2) '4.25'
INSERT INTO ${db:store}.schema1.t5 (c7, c8, c9) VALUES ($1::INTEGER, $2::DECIMAL(18,2), $3::DECIMAL(18,2)), ($4::INTEGER, $5::DECIMAL(18,2), $6::DECIMAL(18,2)), ($7::INTEGER, $8::DECIMAL(18,2), $9::DECIMAL(18,2)), ($10::INTEGER, $11::DECIMAL(18,2), $12::DECIMAL(18,2)), ($13::INTEGER, $14::DECIMAL(18,2), $15::DECIMAL(18,2));
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
CREATE TYPE type1 AS STRUCT(f VARCHAR, g INTEGER[]);
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS type1) AS x FROM (VALUES ('{f: "a", g: NULL}'), ('{f: NULL, g: ["2", "3"]}'), ('{f: "a long shared prefix 3", g: NULL}')) AS v(s)) AS typed;
-- @delivery extended
DROP TYPE type1 RESTRICT;
CREATE MACRO Macro1 (p0 DECIMAL(18,2)) AS nullif(p0, p0);
-- @session a
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT macro1(c9) AS x, "Macro1"('4.25'::DECIMAL(18,2)) AS y FROM ${db:store}.schema1.t5;
-- @session b
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT macro1('-2.00'::DECIMAL(18,2)) AS x, Macro1('-2.00'::DECIMAL(18,2)) AS y;
-- @delivery prepared
CREATE MACRO Macro2 (p0, p1 := '4.25'::DECIMAL(18,2)) AS coalesce("Macro1"(p0), nullif(p1, p1));
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT "Macro2"('9.00'::DECIMAL(18,2), p1 := '-2.00'::DECIMAL(18,2)) AS x, "Macro2"('-2.00'::DECIMAL(18,2)) AS y;
DROP FUNCTION macro1 RESTRICT;
-- @session a
-- @delivery prepared fetch=2
-- @compare rows=bag because no ORDER BY
SELECT macro1('9.00'::DECIMAL(18,2)) AS x, "Macro1"('4.25'::DECIMAL(18,2)) AS y;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c7, c8, c9 FROM ${db:store}.schema1.t5;
-- @session b
MERGE INTO ${db:store}.schema1.t5 USING (SELECT c9, MAX(c7) AS c7 FROM ${db:store}.schema1.t5 GROUP BY c9) AS s ON t5.c8 = s.c9 WHEN MATCHED AND s.c7 = 2 THEN DO NOTHING WHEN MATCHED AND s.c9 <= 4.25 THEN UPDATE SET c8 = t5.c9, c9 = CASE WHEN (s.c7 IS NULL OR s.c9 NOT IN (4.25, 9.00)) THEN s.c9 ELSE '10.00'::DECIMAL(18,2) END, c7 = s.c7 WHEN NOT MATCHED BY SOURCE THEN DELETE;
MERGE INTO ${db:store}.schema1.t5 USING (SELECT c9, MAX(c7) AS c7 FROM ${db:store}.schema1.t5 GROUP BY c9) AS s ON t5.c8 = s.c9 WHEN MATCHED AND s.c7 = 2 THEN DO NOTHING WHEN MATCHED AND s.c9 <= 4.25 THEN UPDATE SET c8 = t5.c9, c9 = CASE WHEN (s.c7 IS NULL OR s.c9 NOT IN (4.25, 9.00)) THEN s.c9 ELSE '10.00'::DECIMAL(18,2) END, c7 = s.c7 WHEN NOT MATCHED BY SOURCE THEN DELETE;
-- @delivery pipeline
CREATE OR REPLACE TABLE ${db:store}.schema1.t5 (c10 INTEGER NOT NULL, c11 DECIMAL(18,2), c12 DECIMAL(18,2));
-- @delivery extended
-- @params INTEGER '0', DECIMAL(18,2) NULL, DECIMAL(18,2) '-2.00', INTEGER '1', DECIMAL(18,2) '4.25', DECIMAL(18,2) '10.00', INTEGER '1', DECIMAL(18,2) NULL, DECIMAL(18,2) '-2.00', INTEGER '1', DECIMAL(18,2) NULL, DECIMAL(18,2) '-2.00', INTEGER '1', DECIMAL(18,2) '0.00', DECIMAL(18,2) '0.00'
INSERT INTO ${db:store}.schema1.t5 (c10, c11, c12) VALUES ($1::INTEGER, $2::DECIMAL(18,2), $3::DECIMAL(18,2)), ($4::INTEGER, $5::DECIMAL(18,2), $6::DECIMAL(18,2)), ($7::INTEGER, $8::DECIMAL(18,2), $9::DECIMAL(18,2)), ($10::INTEGER, $11::DECIMAL(18,2), $12::DECIMAL(18,2)), ($13::INTEGER, $14::DECIMAL(18,2), $15::DECIMAL(18,2));
-- @delivery extended
-- @params DECIMAL(18,2) '-2.00', INTEGER '10000', INTEGER '0', DECIMAL(18,2) '-2.00'
INSERT INTO ${db:store}.schema1.t5 (c10, c11, c12) VALUES (DEFAULT, DEFAULT, $1::DECIMAL(18,2)), ($2::INTEGER, DEFAULT, DEFAULT), ($3::INTEGER, DEFAULT, $4::DECIMAL(18,2));
-- @delivery extended
-- @params DECIMAL(18,2) '-2.00', INTEGER '10000', INTEGER '0', DECIMAL(18,2) '-2.00'
INSERT INTO ${db:store}.schema1.t5 (c10, c11, c12) VALUES (DEFAULT, DEFAULT, $1::DECIMAL(18,2)), ($2::INTEGER, DEFAULT, DEFAULT), ($3::INTEGER, DEFAULT, $4::DECIMAL(18,2));
-- @compare rows=bag because no ORDER BY
SELECT c10, c11, c12 FROM ${db:store}.schema1.t5;
-- @delivery extended
CREATE TYPE type1 AS ENUM ('High', 'two words', 'high', 'größe');
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS "Type1") AS x FROM (VALUES ('High'), ('two words'), ('high'), ('größe')) AS v(s)) AS typed;
-- @delivery prepared
CREATE TABLE ${db:store}.schema1.dependent1 (k INTEGER, v type1);
INSERT INTO ${db:store}.schema1.Dependent1 (k, v) VALUES (1, 'high'), (3, 'High'), (0, 'größe'), (1, 'High');
-- @session a
-- @compare rows=bag because no ORDER BY
SELECT * FROM ${db:store}.SCHEMA1.dependent1;
-- @session storage
SELECT * FROM ${db:store}.main.t0;
BEGIN;
COPY (SELECT coalesce(first(content), ''::BLOB) FROM read_blob('${dir:files}/store.duckdb')) TO '${dir:files}/copy_28_0.duckdb' (FORMAT blob);
COPY (SELECT coalesce(first(content), ''::BLOB) FROM read_blob('${dir:files}/store.duckdb.wal')) TO '${dir:files}/copy_28_0.duckdb.wal' (FORMAT blob);
COMMIT;
DETACH ${db:store};
ATTACH '${dir:files}/copy_28_0.duckdb' AS ${db:store} (ROW_GROUP_SIZE 2048, BLOCK_SIZE 16384);
SELECT * FROM ${db:store}.main.t0;
-- @session b
-- @delivery prepared
-- @params DECIMAL(18,2) NULL, INTEGER '-1', DECIMAL(18,2) '4.25', INTEGER '1', DECIMAL(18,2) NULL, INTEGER '10000', DECIMAL(18,2) '4.25', INTEGER '10000'
INSERT INTO ${db:store}.schema1.t5 AS x BY POSITION (c12, c10) VALUES ($1::DECIMAL(18,2), $2::INTEGER), ($3::DECIMAL(18,2), $4::INTEGER), ($5::DECIMAL(18,2), $6::INTEGER), ($7::DECIMAL(18,2), $8::INTEGER);
-- @compare rows=bag because no ORDER BY
SELECT c10, c11, c12 FROM ${db:store}.schema1.t5;
-- @delivery prepared
UPDATE t0 SET c4 = MACRO2(c4, p1 := c4) WHERE c4 = 4.25;
CREATE TABLE ${db:store}.SCHEMA1.dependent2 (k INTEGER, v DECIMAL(18,2) DEFAULT macro2('0.00'::DECIMAL(18,2)));
INSERT INTO ${db:store}.schema1.dependent2 (k) VALUES (4), (2);
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT * FROM ${db:store}.Schema1.DEPENDENT2;
-- @session a
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
-- @session b
-- @delivery prepared
CREATE OR REPLACE TABLE ${db:store}.schema1.DEPENDENT2 (k INTEGER, v BIGINT);
INSERT INTO ${db:store}.Schema1.dependent2 (k) VALUES (0), (3);
-- @compare rows=bag because no ORDER BY
SELECT * FROM ${db:store}.SCHEMA1.dependent2;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c10, c11, c12 FROM ${db:store}.schema1.t5;
-- @delivery pipeline
CREATE OR REPLACE TYPE type1 AS DECIMAL(18,2);
-- @compare rows=bag because no ORDER BY
SELECT x, rank() OVER (ORDER BY x) AS place FROM (SELECT CAST(s AS type1) AS x FROM (VALUES ('High'), ('two words'), ('high'), ('größe')) AS v(s)) AS typed;
-- @delivery extended
INSERT INTO ${db:store}."Schema1".Dependent1 (k, v) VALUES (3, 'two words'), (0, 'größe'), (0, 'two words'), (1, 'High');
-- @session storage
SELECT * FROM ${db:store}.main.t0;
COPY (SELECT * FROM ${db:store}.main.t0) TO '${dir:files}/copy_42_0.parquet' (FORMAT parquet, ROW_GROUP_SIZE 2048);
SELECT * FROM read_parquet('${dir:files}/copy_42_0.parquet');
CHECKPOINT ${db:store};
SELECT * FROM ${db:store}.main.t0;
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT * FROM ${db:store}.schema1."Dependent1";
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4 FROM t0;
-- @compare rows=bag because no ORDER BY
SELECT c10, c11, c12 FROM ${db:store}.schema1.t5;
-- @compare rows=bag because no ORDER BY
SELECT a.c3 AS x0, a.c2 AS x1, a.c4 AS x2 FROM t0 AS a WHERE a.c4 = '19.99'::DECIMAL(18,2);
