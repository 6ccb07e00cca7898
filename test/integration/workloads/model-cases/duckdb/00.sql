-- goldeneye case 1
-- features: alter-default, check, checked-writes, copy-in, copy-in-binary, copy-out-old-syntax, ddl-after-uncommitted-write, default-value, delete, drop-index, explained-changes, expression, generated-column, generated-query, index, index-lookup, insert, insert-or-replace, integrity-checks, invalid-ddl, invalid-row, literal, macro, merge-by-source, merge-shorthand, mixed-case-names, on-conflict-nothing, on-conflict-update, parameter, prepare-in-sql, rare-forms, read-elsewhere, rename-table, returning, rollback, session-changes, statement-reused, target-alias, truncate, type-array, type-boolean, type-integer, type-list, type-struct, type-timetz, type-ubigint, update, update-from, update-tuple, write-dozens
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session a
-- @expect ok
CREATE TABLE t0 (c2 INTEGER DEFAULT 1 PRIMARY KEY CHECK ((c2 & 3) <> 6), c3 INTEGER DEFAULT (greatest(CASE WHEN 1 IS NULL THEN NULL::INTEGER END, CAST((-1) > 1 AS INTEGER))), c4 INTEGER GENERATED ALWAYS AS (coalesce(c9, 10000)), c5 TIME WITH TIME ZONE, c6 INTEGER GENERATED ALWAYS AS ((3 - c3)), c7 INTEGER GENERATED ALWAYS AS (((c9 + CASE c3 WHEN (-1) THEN c6 ELSE NULL::INTEGER END) % 7)), c8 INTEGER[3] DEFAULT NULL, c9 INTEGER, c10 STRUCT(a INTEGER, "b c" VARCHAR), c11 BOOLEAN);
-- @delivery prepared
-- @params INTEGER '0', INTEGER NULL, TIME WITH TIME ZONE '01:02:03.000004-03', VARCHAR '[NULL, NULL, NULL]', INTEGER '0', VARCHAR '{''a'': 1, ''b c'': ''x, y''}', BOOLEAN NULL, INTEGER '1', INTEGER '-1', TIME WITH TIME ZONE '12:00:00+15:59:59', VARCHAR '[1, NULL, -2147483648]', INTEGER '-1', VARCHAR '{''a'': 1, ''b c'': ''x, y''}', BOOLEAN 'true', INTEGER '2', INTEGER '10000', TIME WITH TIME ZONE '00:00:00+00', VARCHAR NULL, INTEGER '0', VARCHAR '{''a'': -1, ''b c'': NULL}', BOOLEAN 'true', INTEGER '10000', INTEGER '1', TIME WITH TIME ZONE '19:12:19.827272+14', VARCHAR '[0, 0, 0]', INTEGER '10000', VARCHAR '{''a'': 0, ''b c'': ''{"}''}', BOOLEAN 'false', INTEGER '-1', INTEGER '2', TIME WITH TIME ZONE NULL, VARCHAR '[NULL, NULL, NULL]', INTEGER '1', VARCHAR NULL, BOOLEAN 'false'
INSERT INTO t0 (c2, c3, c5, c8, c9, c10, c11) VALUES ($1::INTEGER, $2::INTEGER, $3::TIME WITH TIME ZONE, $4::VARCHAR::INTEGER[3], $5::INTEGER, $6::VARCHAR::STRUCT(a INTEGER, "b c" VARCHAR), $7::BOOLEAN), ($8::INTEGER, $9::INTEGER, $10::TIME WITH TIME ZONE, $11::VARCHAR::INTEGER[3], $12::INTEGER, $13::VARCHAR::STRUCT(a INTEGER, "b c" VARCHAR), $14::BOOLEAN), ($15::INTEGER, $16::INTEGER, $17::TIME WITH TIME ZONE, $18::VARCHAR::INTEGER[3], $19::INTEGER, $20::VARCHAR::STRUCT(a INTEGER, "b c" VARCHAR), $21::BOOLEAN), ($22::INTEGER, $23::INTEGER, $24::TIME WITH TIME ZONE, $25::VARCHAR::INTEGER[3], $26::INTEGER, $27::VARCHAR::STRUCT(a INTEGER, "b c" VARCHAR), $28::BOOLEAN), ($29::INTEGER, $30::INTEGER, $31::TIME WITH TIME ZONE, $32::VARCHAR::INTEGER[3], $33::INTEGER, $34::VARCHAR::STRUCT(a INTEGER, "b c" VARCHAR), $35::BOOLEAN);
-- @delivery prepared
CREATE INDEX "I12" ON t0 USING ART (c2);
-- @session b
EXPLAIN DELETE FROM t0 WHERE c9 BETWEEN '2'::INTEGER AND c7;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0;
EXPLAIN ANALYZE MERGE INTO t0 AS x USING (VALUES (5, NULL::INTEGER, '01:02:03.000004-03'::TIME WITH TIME ZONE, NULL::INTEGER[3], (-1), '{''a'': -1, ''b c'': NULL}'::STRUCT(a INTEGER, "b c" VARCHAR), NULL::BOOLEAN), (2, 2, '10:12:02.380579+00'::TIME WITH TIME ZONE, '[1, NULL, -2147483648]'::INTEGER[3], (-1), '{''a'': -1, ''b c'': NULL}'::STRUCT(a INTEGER, "b c" VARCHAR), 'false'::BOOLEAN), ((-1), 1, '19:15:17.003779-05'::TIME WITH TIME ZONE, NULL::INTEGER[3], NULL::INTEGER, '{''a'': NULL, ''b c'': ''NULL''}'::STRUCT(a INTEGER, "b c" VARCHAR), NULL::BOOLEAN), (6, NULL::INTEGER, NULL::TIME WITH TIME ZONE, '[1, NULL, -2147483648]'::INTEGER[3], NULL::INTEGER, '{''a'': NULL, ''b c'': ''NULL''}'::STRUCT(a INTEGER, "b c" VARCHAR), 'false'::BOOLEAN), (0, (-1), NULL::TIME WITH TIME ZONE, '[NULL, NULL, NULL]'::INTEGER[3], 1, '{''a'': 0, ''b c'': ''{"}''}'::STRUCT(a INTEGER, "b c" VARCHAR), 'true'::BOOLEAN), (10000, 0, '24:00:00+05:30'::TIME WITH TIME ZONE, '[NULL, NULL, NULL]'::INTEGER[3], (-1), NULL::STRUCT(a INTEGER, "b c" VARCHAR), 'true'::BOOLEAN)) AS s(c2, c3, c5, c8, c9, c10, c11) ON x.c2 IS NOT DISTINCT FROM s.c2 WHEN NOT MATCHED BY TARGET THEN INSERT (c2, c3, c5, c8, c9, c10, c11) VALUES (s.c2, s.c3, s.c5, s.c8, s.c9, s.c10, s.c11) WHEN NOT MATCHED BY SOURCE THEN DELETE;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0;
-- @session a
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0;
-- @delivery extended
DELETE FROM t0 AS x WHERE (x.c9 IS NULL OR x.c7 IS NULL);
-- @delivery prepared results=binary
-- @compare rows=bag because RETURNING has no order
UPDATE t0 SET c3 = ((c3 + c2) % 7), c8 = c8 WHERE c11 IS NULL RETURNING CASE WHEN c3 IS NULL THEN TRY_CAST(CAST(c6 AS VARCHAR) AS INTEGER) END AS r1, abs(c3) AS r0, c4;
-- @delivery prepared results=binary
-- @params VARCHAR '[1, NULL, -2147483648]', INTEGER '0'
-- @compare rows=bag because RETURNING has no order
UPDATE t0 AS x SET c3 = CAST(c6 > c7 AS INTEGER), c8 = $1::VARCHAR::INTEGER[3] WHERE x.c4 > $2::INTEGER RETURNING CASE c7 WHEN c2 THEN NULL::INTEGER ELSE c7 END AS r7, c2, (c4 // 2) AS r1, c4, c10, c7, c11, c6, c5, c8;
-- @session b
-- @delivery copy results=binary syntax=old
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c9 FROM t0;
-- @session a
-- @delivery extended
MERGE INTO t0 AS x USING (SELECT (i)::INTEGER AS c2, CASE WHEN i % 128 < 64 THEN 1 ELSE (-1) END AS c3, CASE WHEN i % 97 = 7 THEN NULL::TIME WITH TIME ZONE WHEN i < 32 THEN '21:25:33.852145-05'::TIME WITH TIME ZONE WHEN i = 64 THEN '24:00:00+05:30'::TIME WITH TIME ZONE ELSE '00:00:00+00'::TIME WITH TIME ZONE END AS c5, '[NULL, NULL, NULL]'::INTEGER[3] AS c8, CASE WHEN i % 2 = 0 THEN NULL::INTEGER ELSE 1 END AS c9, '{''a'': NULL, ''b c'': ''NULL''}'::STRUCT(a INTEGER, "b c" VARCHAR) AS c10, 'true'::BOOLEAN AS c11 FROM generate_series(0, 64) AS r(i)) AS s(c2, c3, c5, c8, c9, c10, c11) USING (c2) WHEN MATCHED AND (x.c9 IN (2, 2) OR x.c4 IS NULL) THEN UPDATE SET c8 = s.c8 WHEN NOT MATCHED BY SOURCE THEN DELETE;
-- @session b
-- @expect ok
BEGIN;
-- @delivery extended results=binary fetch=30
SELECT count(*) AS row_count FROM t0;
-- @delivery pipeline
PREPARE p13 AS SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0 WHERE (- c7) IN (0, 2);
-- @delivery extended
-- @compare rows=bag because no ORDER BY
EXECUTE p13;
DEALLOCATE p13;
DROP INDEX I12;
-- @delivery prepared results=binary fetch=30
-- @compare rows=ordered because ORDER BY is total
SELECT g AS x0, p1 AS x1, p2 AS x2 FROM (SELECT a.c2 AS g, (a.c9)::VARCHAR AS p, a.c6 AS v FROM t0 AS a WHERE a.c10 IN (SELECT a2.c10 AS x0 FROM t0 AS a2 WHERE nullif(a.c6, a.c7) = '0.2'::DOUBLE)) PIVOT (count(v) FOR p IN ('1' AS p1, 'true' AS p2) GROUP BY g) ORDER BY x0 DESC;
ROLLBACK;
-- @data hex 5047434f50590aff0d0a0000000000000000000005000000040000000500000004000000010000000c0000000a0eebb000ffff1f010000000400000000ffffffff0005000000040000000600000004000000020000000c000000141dd76000ffffb2a8ffffffffffffffff0005000000040000000700000004000027100000000c000000141dd76000ffffb2a8000000040000000200000001000005000000040000000800000004000000010000000c000000001d9828de0000465000000004000000010000000101ffff
COPY t0 (c2, c3, c5, c9, c11) FROM STDIN (FORMAT binary);
-- @session a
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT * FROM t0;
-- @session b
-- @delivery prepared
-- @compare rows=bag because RETURNING has no order
MERGE INTO t0 AS x USING (SELECT (i)::INTEGER AS c2, CASE WHEN i % 2 = 0 THEN NULL::INTEGER WHEN i = 29 THEN 2 WHEN i % 128 < 64 THEN NULL::INTEGER ELSE 2 END AS c3, CASE WHEN i % 97 = 7 THEN '23:59:59.999999-15:59:59'::TIME WITH TIME ZONE ELSE '01:02:03.000004-03'::TIME WITH TIME ZONE END AS c5, '[1, NULL, -2147483648]'::INTEGER[3] AS c8, CASE WHEN i < 15 THEN 10000 WHEN i = 29 THEN 1 ELSE (i)::INTEGER END AS c9, '{''a'': -1, ''b c'': NULL}'::STRUCT(a INTEGER, "b c" VARCHAR) AS c10, 'true'::BOOLEAN AS c11 FROM generate_series(0, 29) AS r(i)) AS s(c2, c3, c5, c8, c9, c10, c11) ON x.c2 = s.c2 AND s.c5 = '12:00:00+15:59:59'::TIME WITH TIME ZONE WHEN MATCHED THEN UPDATE SET (c9, c10) = (x.c9 + 1, s.c10) RETURNING *;
-- @session a
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT * FROM t0;
-- @session b
DROP INDEX IF EXISTS i12;
-- @session a
UPDATE t0 AS x SET c9 = least(c2, TRY_CAST(CAST(c6 AS VARCHAR) AS INTEGER)), c11 = c11, c10 = c10;
-- @delivery prepared
-- @params INTEGER '-1', INTEGER '2', INTEGER '1', INTEGER '5', INTEGER '10000'
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0 WHERE c2 IN ($1::INTEGER, $2::INTEGER, $3::INTEGER, $4::INTEGER, $5::INTEGER);
-- @session b
INSERT INTO t0 AS x (c2, c3, c5, c8, c9, c10, c11) SELECT TRY_CAST(CAST(s.c2 AS VARCHAR) AS INTEGER) AS c2, s.c3 AS c3, s.c5 AS c5, s.c8 AS c8, (3 - s.c2) AS c9, s.c10 AS c10, s.c11 AS c11 FROM (SELECT (i)::INTEGER AS c2, (i)::INTEGER AS c3, CASE WHEN i < 32 THEN '09:14:58.327668+14'::TIME WITH TIME ZONE ELSE '04:12:45.339335+14'::TIME WITH TIME ZONE END AS c5, '[0, 0, 0]'::INTEGER[3] AS c8, (-1) AS c9, '{''a'': 0, ''b c'': ''{"}''}'::STRUCT(a INTEGER, "b c" VARCHAR) AS c10, CASE WHEN i % 3 = 1 THEN 'true'::BOOLEAN ELSE 'false'::BOOLEAN END AS c11 FROM generate_series(0, 64) AS r(i)) AS s(c2, c3, c5, c8, c9, c10, c11) WHERE s.c3 IS NOT NULL AND NOT (s.c9 <= 2 AND s.c9 IN (0, 1)) ORDER BY s.c3 ON CONFLICT (c2) DO UPDATE SET c3 = least(x.c4, 10000), c9 = excluded.c9;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0;
-- @session a
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0;
-- @delivery pipeline
ALTER TABLE t0 ALTER COLUMN c5 SET DEFAULT (SELECT 1);
-- @session b
-- @delivery extended
-- @params INTEGER '5'
-- @compare rows=bag because no ORDER BY
SELECT c4, c2, c3, c11, c8, c5, c6, c10, c7, c9 FROM t0 WHERE c2 <= $1::INTEGER;
-- @delivery extended
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 AS x (c2, c3, c5, c8, c9, c10, c11) SELECT s.c2 AS c2, (s.c3 // 2) AS c3, s.c5 AS c5, s.c8 AS c8, abs((s.c4 & 3)) AS c9, s.c10 AS c10, s.c11 AS c11 FROM t0 AS s WHERE s.c2 IS NOT NULL AND s.c4 <= '1'::INTEGER ORDER BY s.c2 ON CONFLICT (c2) DO NOTHING RETURNING c5, abs(c9) AS r2, (- c7) AS r7, c11, c10, c8, c6, c3, c2, c7;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0;
-- @delivery pipeline
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0;
-- @session a
-- @delivery pipeline
INSERT INTO t0 (c2, c3, c5, c8, c9, c10, c11) VALUES (9, 2, '24:00:00+05:30'::TIME WITH TIME ZONE, '[1, NULL, -2147483648]'::INTEGER[3], DEFAULT, DEFAULT, DEFAULT), (10, (abs(1) // 2), '24:00:00+05:30'::TIME WITH TIME ZONE, NULL, abs(2), DEFAULT, true), (11, DEFAULT, DEFAULT, '[0, 0, 0]'::INTEGER[3], NULL, DEFAULT, DEFAULT);
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t0;
ALTER TABLE t0 RENAME TO t14;
-- @delivery prepared
-- @params INTEGER '7'
-- @compare rows=bag because no ORDER BY
SELECT c6 FROM t14 WHERE c2 IN ($1::INTEGER);
-- @delivery pipeline results=binary
-- @compare rows=bag because RETURNING has no order
INSERT OR REPLACE INTO t14 AS x (c11, c3, c8, c2) VALUES (NULL, 10000, NULL, 2), (false, NULL, NULL, 5), (false, NULL, '[1, NULL, -2147483648]'::INTEGER[3], 1), (NULL, 1, '[1, NULL, -2147483648]'::INTEGER[3], 6) RETURNING CAST(c9 > c4 AS INTEGER) AS r0, c9, c11, c6, c3, c8, c4, c7, c5, c10;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t14;
-- @delivery extended results=binary
-- @params TIME WITH TIME ZONE '21:02:03.339955+05:45'
-- @compare rows=bag because RETURNING has no order
UPDATE t14 AS x SET c9 = (nullif(s.c9, s.c9) & 3), c3 = CAST(s.c2 > x.c7 AS INTEGER), c5 = $1::TIME WITH TIME ZONE FROM (VALUES (1, NULL::INTEGER, '06:20:52.457919+00'::TIME WITH TIME ZONE, NULL::INTEGER[3], (-1), '{''a'': 0, ''b c'': ''{"}''}'::STRUCT(a INTEGER, "b c" VARCHAR), 'false'::BOOLEAN)) AS s(c2, c3, c5, c8, c9, c10, c11) WHERE x.c2 = s.c2 AND s.c10 IS NULL RETURNING *;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t14 WHERE c2 IN (10000, 7);
-- @session b
CREATE FUNCTION macro1 (p0, p1 := '1'::TINYINT) AS CASE WHEN p0 IS NULL THEN p1 END;
-- @compare rows=bag because no ORDER BY
SELECT MACRO1('-1'::TINYINT) AS x, macro1('0'::TINYINT) AS y;
-- @delivery extended
CREATE OR REPLACE MACRO macro2 (p0) AS coalesce(p0, '1'::TINYINT), (p0, p1) AS coalesce(p1, '0'::TINYINT);
-- @session a
-- @delivery prepared fetch=7
-- @compare rows=bag because no ORDER BY
SELECT macro2('-1'::TINYINT, '0'::TINYINT) AS x, Macro2('0'::TINYINT, '-1'::TINYINT) AS y;
-- @delivery prepared
TRUNCATE t14;
-- @session b
-- @delivery extended
ALTER TABLE t14 ALTER COLUMN c9 SET DEFAULT ((3 - 0));
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t14;
-- @session a
-- @delivery prepared
INSERT INTO t14 AS x (c10, c9, c2) VALUES (NULL, '1'::INTEGER, '0'::INTEGER), ('{''a'': 0, ''b c'': ''{"}''}'::STRUCT(a INTEGER, "b c" VARCHAR), '1'::INTEGER, '1000000'::INTEGER), (NULL, '2'::INTEGER, '1'::INTEGER);
-- @delivery pipeline
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t14;
-- @session b
-- @delivery prepared
-- @params INTEGER '10000', INTEGER '-1'
-- @compare rows=bag because RETURNING has no order
DELETE FROM t14 AS x WHERE NOT (CASE WHEN x.c6 IS NULL THEN (-1) END < $1::INTEGER AND x.c7 <= $2::INTEGER) RETURNING c3, c5, c10, c11, CAST(c2 > (- 10000) AS INTEGER) AS r7, (3 - greatest(c9, c6)) AS r2, c7, c8, (c9 & 3) AS r4, c2;
-- @session a
-- @delivery pipeline
INSERT INTO t14 AS x (c3, c5, c2, c9) VALUES (([NULL::INTEGER, NULL::INTEGER][2]), DEFAULT, '1'::INTEGER, '10000'::INTEGER), (DEFAULT, DEFAULT, '10000'::INTEGER, '1'::INTEGER) ON CONFLICT (c2) DO UPDATE SET c3 = x.c3 + 2;
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t14 WHERE c3 > '-1'::INTEGER;
-- @session a
-- @delivery extended
ALTER TABLE t14 ALTER COLUMN c11 TYPE no_such_type;
-- @delivery prepared
-- @params INTEGER '10000', INTEGER '2', TIME WITH TIME ZONE NULL, VARCHAR '[NULL, NULL, NULL]', INTEGER NULL, VARCHAR NULL, BOOLEAN 'true'
INSERT INTO t14 (c2, c3, c5, c8, c9, c10, c11) VALUES ($1::INTEGER, $2::INTEGER, $3::TIME WITH TIME ZONE, $4::VARCHAR::INTEGER[3], $5::INTEGER, $6::VARCHAR::STRUCT(a INTEGER, "b c" VARCHAR), $7::BOOLEAN);
-- @session b
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t14;
-- @delivery prepared results=binary params=binary
-- @params INTEGER '0'
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, c11 FROM t14 WHERE c2 IN ($1::INTEGER);
-- @compare rows=ordered because ORDER BY is total
SELECT x0, x1, count(*) AS n FROM (WITH RECURSIVE ra(n, v) AS (SELECT 1, a2.c4 FROM t14 AS a2 UNION ALL SELECT ra.n + 1, ra.v FROM ra WHERE ra.n < 3) SELECT ra.n AS x0, ra.v AS x1 FROM ra) AS q GROUP BY ALL ORDER BY ALL LIMIT 100;
