-- goldeneye case 1
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session storage
-- @node leader
ATTACH '${dir:files}/store.duckdb' AS ${db:store} (ROW_GROUP_SIZE 2048, BLOCK_SIZE 16384);
CREATE SCHEMA ${db:store}.app;
-- @session a
USE ${db:store}.app;
-- @session b
-- @delivery prepared
USE ${db:store}.app;
-- @session a
-- @delivery extended
-- @expect ok
CREATE TABLE t0 (k INTEGER, i INTEGER NOT NULL, c_u32 UINTEGER, c_text VARCHAR, c_ts TIMESTAMP, CONSTRAINT k0 PRIMARY KEY (k));
-- @session storage
-- @expect ok
INSERT INTO ${db:store}.app.t0 VALUES (6, 12, '3'::UINTEGER, 'ä', NULL), (5, 2, NULL, NULL, '1970-01-01 00:00:00'::TIMESTAMP), (4, '-3'::INTEGER, '3'::UINTEGER, 'ä', NULL), (9, 0, '1'::UINTEGER, 'ä', NULL), (3, 2, '3'::UINTEGER, 'ä', NULL), (2, 2, '4294967295'::UINTEGER, '10', NULL), (7, 2, '1'::UINTEGER, '10', '1969-07-20 20:17:40'::TIMESTAMP), (10, 0, '0'::UINTEGER, '10', '2024-02-29 00:00:00'::TIMESTAMP), (1, 2, '4294967295'::UINTEGER, NULL, '1969-07-20 20:17:40'::TIMESTAMP), (8, '-3'::INTEGER, '0'::UINTEGER, 'ä', '2024-02-29 00:00:00'::TIMESTAMP);
-- @session a
-- @delivery prepared
CREATE TABLE t1 (i INTEGER, c_u32 UINTEGER, c_text VARCHAR, c_ts TIMESTAMP NOT NULL);
-- @expect ok
INSERT INTO t1 VALUES (NULL, '4294967295'::UINTEGER, NULL, '1969-07-20 20:17:40'::TIMESTAMP), (NULL, NULL, '10', '1969-07-20 20:17:40'::TIMESTAMP), (NULL, '4294967295'::UINTEGER, NULL, '2024-02-29 00:00:00'::TIMESTAMP), (NULL, '3'::UINTEGER, NULL, '1970-01-01 00:00:00'::TIMESTAMP), (NULL, '1'::UINTEGER, '10', '2024-02-29 00:00:00'::TIMESTAMP), (NULL, '0'::UINTEGER, '10', '1969-07-20 20:17:40'::TIMESTAMP);
-- @delivery pipeline
CREATE INDEX i1 ON t1 (i, c_text);
-- @delivery extended
CREATE TABLE t2 (i INTEGER, c_u32 UINTEGER, c_text VARCHAR, c_ts TIMESTAMP);
-- @expect ok
INSERT INTO t2 SELECT ([12, 2, 0, '-3'::INTEGER]::INTEGER[])[1 + (r.i // 7) % 4], (['4294967295'::UINTEGER, '0'::UINTEGER, '1'::UINTEGER, '3'::UINTEGER, NULL]::UINTEGER[])[1 + (r.i * 3 + r.i // 6) % 5], (['ducklings swim', NULL, 'ä', '10']::VARCHAR[])[1 + (r.i // 32) % 4], (['1969-07-20 20:17:40'::TIMESTAMP, '1970-01-01 00:00:00'::TIMESTAMP, NULL, '2024-02-29 00:00:00'::TIMESTAMP]::TIMESTAMP[])[1 + (r.i // 7) % 4] FROM range(65) AS r(i);
-- @expect ok
ALTER TABLE t2 DROP COLUMN c_text;
-- @delivery prepared
-- @expect ok
INSERT INTO t0 SELECT k + 10000, i, c_u32, c_text, c_ts FROM t0 WHERE k <= 7 ON CONFLICT DO NOTHING;
-- @session storage
CHECKPOINT ${db:store};
-- @session a
SELECT c_text, k FROM t0 ORDER BY c_text;
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT a.c_ts AS x0, CASE WHEN '1969-07-20 20:17:40'::TIMESTAMP NOT IN ('1970-01-01 00:00:00'::TIMESTAMP) THEN a.c_ts ELSE '1969-07-20 20:17:40'::TIMESTAMP END AS x1, min(a.c_u32) OVER (PARTITION BY a.i) AS x2 FROM t2 AS a;
-- @session a
-- @compare rows=bag because no ORDER BY
SELECT a.c_ts AS x0, nullif(a.c_text, a.c_text) AS x1 FROM t0 AS a;
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT a4.x1 AS x0, a4.x0 AS x1 FROM (SELECT (CASE WHEN a.x IS NULL THEN a.x END <= '3'::UINTEGER) AS x0, (CASE WHEN a.x IS NULL THEN a.x END IS NOT DISTINCT FROM a.x) AS x1 FROM (SELECT DISTINCT a2.i AS x0 FROM t2 AS a2 WHERE (('1'::UINTEGER = a2.c_u32 AND a2.i > '-3'::INTEGER) OR ('1'::UINTEGER = a2.c_u32 AND (a2.c_ts + INTERVAL 1 DAY) IS NOT NULL))) AS a3 RIGHT JOIN unnest(['4294967295'::UINTEGER, '0'::UINTEGER, '1'::UINTEGER, '0'::UINTEGER]) AS a(x) ON a.x = a3.x0 ORDER BY x0 DESC NULLS FIRST, x1 DESC NULLS FIRST LIMIT 60 OFFSET 143) AS a4 WHERE (NOT a4.x0);
-- @delivery pipeline results=binary
-- @compare rows=ordered because ORDER BY is total
SELECT a.c_ts AS x0, a.c_ts AS x1, CASE WHEN NULL::INTEGER IS NOT NULL THEN a.i ELSE NULL::INTEGER END AS x2, a.c_ts AS x3 FROM t2 AS a ORDER BY x3 ASC, x1 DESC NULLS LAST, x2 DESC NULLS FIRST, x0 LIMIT 1;
-- @session storage
SELECT * FROM ${db:store}.app.t0;
SELECT * FROM ${db:store}.app.t1;
SELECT * FROM ${db:store}.app.t2;
COPY (SELECT * FROM ${db:store}.app.t1) TO '${dir:files}/copy_13_0.parquet' (FORMAT parquet, COMPRESSION zstd);
SELECT * FROM read_parquet('${dir:files}/copy_13_0.parquet');
SELECT * FROM ${db:store}.app.t0;
SELECT * FROM ${db:store}.app.t1;
SELECT * FROM ${db:store}.app.t2;
-- @session b
-- @delivery prepared results=binary
-- @compare rows=ordered because ORDER BY is total
SELECT a.c_ts AS x0, a.c_ts AS x1 FROM t2 AS a LEFT JOIN t2 AS a2 ON a2.i <> a.i OR (date_part('century', a.c_ts) NOT BETWEEN date_part('century', '2024-02-29 00:00:00'::TIMESTAMP) AND date_part('century', '1970-01-01 00:00:00'::TIMESTAMP) OR '2024-02-29 00:00:00'::TIMESTAMP <> a.c_ts) OR a2.c_u32 >= coalesce(a.c_u32, '4294967295'::UINTEGER) UNION ALL SELECT a3.c_ts AS x0, a3.c_ts AS x1 FROM t2 AS a3 SEMI JOIN t0 AS a4 ON coalesce(a4.i, 12) = a3.i ASOF LEFT JOIN t1 AS a5 ON a3.i <= a5.i EXCEPT SELECT a6.c_ts AS x0, a6.c_ts AS x1 FROM t1 AS a6 ORDER BY ALL ASC LIMIT 60;
-- @compare rows=ordered because ORDER BY is total
SELECT a3.x0 AS x0, a3.x0 AS x1 FROM (SELECT a.i AS x0 FROM t2 AS a JOIN (VALUES ('1969-07-20 20:17:40'::TIMESTAMP), ('1969-07-20 20:17:40'::TIMESTAMP), ('1969-07-20 20:17:40'::TIMESTAMP), ('1969-07-20 20:17:40'::TIMESTAMP), ('1970-01-01 00:00:00'::TIMESTAMP)) AS a2(x) ON CASE WHEN '2024-02-29 00:00:00'::TIMESTAMP IN ('infinity'::TIMESTAMP, a2.x, a2.x, '2023-12-31 23:59:59'::TIMESTAMP, '1970-01-01 00:00:00'::TIMESTAMP, '2000-01-01 00:00:00.5'::TIMESTAMP) THEN a2.x ELSE '2024-02-29 00:00:00'::TIMESTAMP END <> a.c_ts ORDER BY x0 LIMIT 60) AS a3 WHERE '-3'::INTEGER IS NOT DISTINCT FROM a3.x0 ORDER BY x0, x1 DESC NULLS LAST LIMIT 2;
-- @compare rows=bag because no ORDER BY
SELECT (hour('2024-02-29 12:34:56.000001'::TIMESTAMP) > '1000'::BIGINT) AS x0, (substring_grapheme(a2.c_text, a2.i, map_extract_value(MAP {'c': 3}::MAP(VARCHAR, INTEGER), a.c_text)) IS NOT NULL) AS x1 FROM t1 AS a FULL JOIN t1 AS a2 ON a.c_ts >= a2.c_ts AND a.i <= a2.c_u32;
-- @session a
-- @compare rows=ordered because ORDER BY is total
SELECT a.i AS x0, a.c_u32 AS x1, a.c_text AS x2 FROM t1 AS a JOIN t0 AS a2 ON (a2.i + -2) = a.i ORDER BY x1 NULLS FIRST, x0, x2 ASC LIMIT 1;
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT (if(true, a.c_u32, a.c_u32) BETWEEN least(a.c_u32, '3'::UINTEGER) AND greatest(a.c_u32, '3'::UINTEGER)) AS x0, map_contains_value(MAP {'a': 1, 'b': 2}::MAP(VARCHAR, INTEGER), a.i) AS x1, array_append(['b', 'a', 'a']::VARCHAR[], a.c_text) AS x2, trunc(a.i, a.i) AS x3, ((a.c_u32 IS DISTINCT FROM a.c_u32)) AS x4, substring(a.c_text, 1, 2) AS x5 FROM t0 AS a ASOF ANTI JOIN generate_series(0, (4 - 1)) AS a2(x) ON a.k <= a2.x AND (a.i * -2) BETWEEN least((12 * -2), ('-3'::INTEGER * -2)) AND greatest((12 * -2), ('-3'::INTEGER * -2));
-- @delivery pipeline
-- @compare rows=ordered because ORDER BY is total
SELECT a.k AS x0, a.k AS x1 FROM t0 AS a ORDER BY x0, x1 NULLS FIRST OFFSET 1;
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT TRY_CAST(a.i AS SMALLINT) AS x0 FROM t2 AS a WHERE a.i = 2;
-- @compare rows=ordered because ORDER BY is total
SELECT a.i AS x0, a.c_u32 AS x1, a.c_ts AS x2 FROM t2 AS a WHERE a.i <> 2 ORDER BY x2 DESC NULLS FIRST, x0 NULLS FIRST, 2 DESC NULLS FIRST OFFSET 2;
-- @compare rows=bag because no ORDER BY
SELECT a.c_u32 AS x0, a.c_ts AS x1, sum(a.c_u32) FILTER (WHERE a.c_u32 <= '1'::UINTEGER) AS x2, sum(a.c_u32) FILTER (WHERE a.c_u32 <= '1'::UINTEGER) AS x3 FROM t2 AS a GROUP BY a.c_u32, a.c_ts;
-- @session a
-- @compare rows=bag because no ORDER BY
SELECT a.i AS x0, CASE WHEN '0'::UINTEGER >= '0'::UINTEGER THEN a.c_u32 ELSE '0'::UINTEGER END AS x1, a.c_u32 AS x2 FROM t2 AS a WHERE a.i NOT IN (2);
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT TRY_CAST(a.i AS UTINYINT) AS x0, quantile_disc(a.i, 0.5) OVER w1 AS x1 FROM t2 AS a WINDOW w1 AS (PARTITION BY a.i ORDER BY a.c_u32 DESC, greatest(a.c_ts, a.c_ts) ASC RANGE BETWEEN UNBOUNDED PRECEDING AND CURRENT ROW EXCLUDE CURRENT ROW);
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT a.k AS x0, a.i AS x1, a.c_text AS x2, a.c_u32 AS x3, a.c_ts AS x4 FROM t0 AS a;
-- @delivery prepared
-- @compare rows=ordered because ORDER BY is total
SELECT ((a.c_u32 NOT BETWEEN '30'::UINTEGER AND '4294967295'::UINTEGER AND ((a.c_u32 BETWEEN least('0'::UINTEGER, '4294967295'::UINTEGER) AND greatest('0'::UINTEGER, '4294967295'::UINTEGER)) IS NOT FALSE))) AS x0 FROM t1 AS a WHERE a.c_text IS NOT NULL ORDER BY x0 LIMIT 1 OFFSET 1;
-- @compare rows=ordered because ORDER BY is total
SELECT a.x AS x0, a.x AS x1, ((NOT ((-1 - a.x) <> '1'::BIGINT AND a.x IS DISTINCT FROM '0'::BIGINT))) AS x2, TRY_CAST(CAST(a.x AS BIGINT) AS INTEGER) AS x3 FROM range(1) AS a(x) ORDER BY a.x ASC, a.x DESC NULLS FIRST;
-- @delivery prepared params=binary fetch=30
-- @params BOOLEAN 'true', BIGINT '0'
-- @compare rows=ordered because at most one row
SELECT count(*) AS n, max(CASE WHEN $1::BOOLEAN THEN '0.00'::DECIMAL(18,2) END) AS x1, $1::BOOLEAN AS p0, $2::BIGINT AS p1 FROM t0 AS a WHERE a.i >= a.k;
-- @session a
-- @delivery prepared
-- @expect ok
BEGIN;
-- @session b
-- @delivery pipeline results=binary
-- @compare rows=bag because no ORDER BY
SELECT a.c_u32 AS x0, a.c_u32 AS x1, a.i AS x2, a.c_ts AS x3 FROM t2 AS a WHERE a.i <> 12;
-- @delivery extended
-- @compare rows=ordered because ORDER BY is total
SELECT a.c_ts AS x0, a.c_ts AS x1, a.c_ts AS x2 FROM t2 AS a WHERE date_part('day', a.c_ts) < date_part('day', '1970-01-01 00:00:00'::TIMESTAMP) ORDER BY ALL NULLS FIRST LIMIT 5;
-- @session a
-- @delivery prepared results=binary
-- @compare rows=ordered because ORDER BY is total
SELECT a8.x0 AS x0, a8.x0 AS x1, a8.x0 AS x2 FROM (SELECT a7.x2 AS x0 FROM (SELECT a5.c_ts AS x0, a5.c_u32 AS x1, a6.c_u32 AS x2, a5.i AS x3, a6.c_ts AS x4, a6.i AS x5 FROM t2 AS a5 JOIN (SELECT * FROM t2 AS e LIMIT 0) AS a6 ON a5.c_u32 = a6.c_u32 ORDER BY x1 ASC, 1 ASC, x5, x2 NULLS FIRST, x3 DESC NULLS FIRST, x4 LIMIT 2) AS a7 WHERE a7.x0 < '2024-02-29 00:00:00'::TIMESTAMP UNION (SELECT a.x AS x0 FROM (VALUES ('1'::UINTEGER), ('1'::UINTEGER), ('4294967295'::UINTEGER), ('30'::UINTEGER), ('4294967295'::UINTEGER)) AS a(x) FULL JOIN (SELECT a2.c_u32 AS x0 FROM t2 AS a2 ANTI JOIN t2 AS a3 ON a2.c_u32 <> a3.c_u32 AND (a3.c_ts < '1970-01-01 00:00:00'::TIMESTAMP OR a3.c_ts >= '1970-01-01 00:00:00'::TIMESTAMP) GROUP BY a2.c_u32) AS a4 ON a.x IS NOT DISTINCT FROM a4.x0 ORDER BY ALL) ORDER BY x0 DESC LIMIT 3) AS a8 WHERE a8.x0 IS NULL ORDER BY a8.x0, a8.x0 NULLS FIRST LIMIT (2 - 1) OFFSET 1;
-- @delivery prepared
-- @expect ok
ROLLBACK;
-- @delivery extended
SELECT c_text, list(k ORDER BY i) AS x FROM t0 GROUP BY c_text;
-- @compare rows=bag because no ORDER BY
SELECT a.c_ts AS x0, a.c_ts AS x1 FROM t2 AS a;
-- @compare rows=ordered because at most one row
SELECT count(*) AS x0, max(a.i) AS x1, min(a.c_text) AS x2 FROM t0 AS a;
-- @compare rows=ordered because ORDER BY is total
SELECT a.k AS x0, coalesce(a.c_u32, '1'::UINTEGER) AS x1, a.c_u32 AS x2 FROM t0 AS a ORDER BY a.c_ts DESC NULLS LAST, a.k DESC NULLS FIRST LIMIT (SELECT 12);
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT a.i AS x0, a.i AS x1 FROM t0 AS a LEFT JOIN t1 AS a2 ON a.c_ts = a2.c_ts;
-- @session b
-- @compare rows=ordered because ORDER BY is total
SELECT x0, count(*) AS n FROM (SELECT a.c_u32 AS x0 FROM t0 AS a ASOF JOIN t2 AS a2 ON a.c_u32 < a2.c_u32 JOIN (SELECT a3.i AS x0, a4.c_ts AS x1, a4.i AS x2, a4.c_u32 AS x3, a3.c_u32 AS x4, a3.k AS x5 FROM t0 AS a3 INNER JOIN t1 AS a4 ON a3.i <= a4.i) AS a5 ON a5.x3 IS NOT DISTINCT FROM a.c_u32) AS q GROUP BY ALL ORDER BY ALL LIMIT 100;
-- @session a
-- @compare rows=ordered because ORDER BY is total
SELECT a.k AS x0, a.c_ts AS x1, a.c_ts AS x2 FROM t0 AS a WHERE a.c_ts IS NOT NULL ORDER BY a.c_u32, a.k, x0 ASC, x1 DESC, x2 DESC LIMIT 2;
-- @compare rows=ordered because ORDER BY is total
SELECT x0, x1, count(*) AS n FROM (SELECT a.c_ts AS x0, a.c_u32 AS x1 FROM (SELECT DISTINCT a2.c_u32 AS x0 FROM t2 AS a2 ASOF LEFT JOIN unnest(['1970-01-01 00:00:00'::TIMESTAMP]) AS a3(x) ON a2.c_ts >= a3.x) AS a4 RIGHT JOIN t1 AS a ON a.i = a4.x0) AS q GROUP BY ALL ORDER BY ALL LIMIT 100;
