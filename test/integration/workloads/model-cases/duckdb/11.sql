-- goldeneye case 1
-- features: add-column, checked-writes, default-value, generated-query, insert, integrity-checks, invalid-ddl, literal, merge, mixed-case-names, parameter, parquet-round-trip, read-elsewhere, reconnect, scratch-database, sequence, session-changes, statement-reused, type-bigint, type-integer, update, update-tuple, wal-replay, write-many, write-with-cte
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session storage
-- @node leader
ATTACH '${dir:files}/store.duckdb' AS ${db:store} (ROW_GROUP_SIZE 2048, BLOCK_SIZE 16384, STORAGE_VERSION 'latest');
CREATE SCHEMA ${db:store}.app;
-- @session a
-- @delivery extended
USE ${db:store}.app;
-- @session b
USE ${db:store}.app;
-- @session a
-- @spelling leading-comment
-- @expect ok
CREATE TABLE t0 (c2 INTEGER, c3 INTEGER);
-- @delivery extended
-- @spelling upper:t0 upper:c2 leading-comment
INSERT INTO t0 (c2, c3) SELECT (i)::INTEGER AS c2, CASE WHEN i % 128 < 64 THEN NULL::INTEGER WHEN i < 2055 THEN NULL::INTEGER ELSE 4 END AS c3 FROM generate_series(5, 4104) AS r(i);
CREATE TABLE t4 (c6 INTEGER, c7 INTEGER, c8 BIGINT);
-- @delivery prepared params=binary
-- @params INTEGER '3', INTEGER '4', BIGINT '0', INTEGER '0', INTEGER '0', BIGINT NULL, INTEGER '0', INTEGER NULL, BIGINT '3', INTEGER '4', INTEGER '4', BIGINT '4', INTEGER '0', INTEGER '3', BIGINT '4'
INSERT INTO t4 (c6, c7, c8) VALUES ($1::INTEGER, $2::INTEGER, $3::BIGINT), ($4::INTEGER, $5::INTEGER, $6::BIGINT), ($7::INTEGER, $8::INTEGER, $9::BIGINT), ($10::INTEGER, $11::INTEGER, $12::BIGINT), ($13::INTEGER, $14::INTEGER, $15::BIGINT);
-- @delivery prepared
-- @spelling upper:c6 upper:c7 upper:c8
INSERT INTO t4 (c6, c7, c8) SELECT CASE WHEN i % 2 = 0 THEN 4 WHEN i = 2047 THEN 1 WHEN i % 3 = 1 THEN 0 ELSE (i)::INTEGER END AS c6, (i)::INTEGER AS c7, (i)::BIGINT AS c8 FROM generate_series(0, 2047) AS r(i);
CREATE OR REPLACE VIEW t4 AS SELECT 1 AS other;
CREATE OR REPLACE TABLE t4 (twice INTEGER, twice INTEGER);
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c6) AS count_0, MIN(c6) AS min_0, MAX(c6) AS max_0, SUM(c6) AS sum_0, COUNT(c7) AS count_1, MIN(c7) AS min_1, MAX(c7) AS max_1, SUM(c7) AS sum_1, COUNT(c8) AS count_2, MIN(c8) AS min_2, MAX(c8) AS max_2, SUM(c8) AS sum_2, sum(md5_number_lower(concat_ws('|', c6::VARCHAR, c7::VARCHAR, c8::VARCHAR))) AS checksum FROM t4;
-- @session storage
UPDATE ${db:store}.app.t4 SET c8 = NULL, c7 = 1, c6 = c6 + 1;
-- @session a
-- @may-reject
PREPARE own11 AS SELECT 1 AS x;
-- @close a
-- @open a
-- @delivery prepared
USE ${db:store}.app;
-- @delivery extended
-- @may-reject
-- @compare rows=bag because no ORDER BY
EXECUTE own11;
-- @delivery prepared
-- @spelling upper:t0
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, SUM(c2) AS sum_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, sum(md5_number_lower(concat_ws('|', c2::VARCHAR, c3::VARCHAR))) AS checksum FROM t0;
-- @delivery prepared
-- @params INTEGER '1', INTEGER '4'
INSERT INTO t0 (c3, c2) VALUES ($1::INTEGER, $2::INTEGER);
-- @session b
-- @spelling upper:t0 leading-comment
ALTER TABLE t0 ADD COLUMN IF NOT EXISTS c3 INTEGER DEFAULT 2;
-- @session a
-- @delivery prepared
-- @params INTEGER '1', INTEGER '4'
INSERT INTO t0 (c3, c2) VALUES ($1::INTEGER, $2::INTEGER);
-- @session storage
SELECT * FROM ${db:store}.app.t0;
SELECT * FROM ${db:store}.app.t4;
BEGIN;
COPY (SELECT coalesce(first(content), ''::BLOB) FROM read_blob('${dir:files}/store.duckdb')) TO '${dir:files}/copy_16_0.duckdb' (FORMAT blob);
COPY (SELECT coalesce(first(content), ''::BLOB) FROM read_blob('${dir:files}/store.duckdb.wal')) TO '${dir:files}/copy_16_0.duckdb.wal' (FORMAT blob);
COMMIT;
DETACH ${db:store};
ATTACH '${dir:files}/copy_16_0.duckdb' AS ${db:store} (ROW_GROUP_SIZE 2048, BLOCK_SIZE 16384, STORAGE_VERSION 'latest');
COPY (SELECT * FROM ${db:store}.app.t0) TO '${dir:files}/copy_16_1.parquet' (FORMAT parquet, COMPRESSION uncompressed);
SELECT * FROM read_parquet('${dir:files}/copy_16_1.parquet');
SELECT * FROM ${db:store}.app.t0;
SELECT * FROM ${db:store}.app.t4;
-- @spelling upper:t4 upper:c8 quote:c7 leading-comment
UPDATE ${db:store}.app.t4 SET c8 = DEFAULT, c6 = c6 + 1, c7 = c7 + 1 WHERE c7 IS NOT NULL;
-- @session b
-- @delivery extended results=binary fetch=2
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c6) AS count_0, MIN(c6) AS min_0, MAX(c6) AS max_0, SUM(c6) AS sum_0, COUNT(c7) AS count_1, MIN(c7) AS min_1, MAX(c7) AS max_1, SUM(c7) AS sum_1, COUNT(c8) AS count_2, MIN(c8) AS min_2, MAX(c8) AS max_2, SUM(c8) AS sum_2, sum(md5_number_lower(concat_ws('|', c6::VARCHAR, c7::VARCHAR, c8::VARCHAR))) AS checksum FROM t4;
-- @session a
-- @delivery pipeline
DROP VIEW t0;
-- @session b
-- @delivery prepared
-- @spelling upper:c2
-- @params INTEGER '1', INTEGER '4'
WITH cte0 AS NOT MATERIALIZED (VALUES (NULL::INTEGER, 2), (4, 3)) MERGE INTO t0 USING cte0 AS s(c2, c3) ON t0.c3 = s.c3 AND t0.c3 BETWEEN $1::INTEGER AND $2::INTEGER WHEN MATCHED AND s.c2 < 2052 THEN UPDATE SET c2 = t0.c2 + 2 WHEN MATCHED THEN DELETE;
ALTER TABLE IF EXISTS t4 ADD COLUMN IF NOT EXISTS c13 INTEGER DEFAULT 4;
-- @delivery extended
CREATE OR REPLACE SEQUENCE sequence1 INCREMENT 1000 NO MINVALUE START WITH 3;
-- @compare rows=ordered because at most one row
SELECT nextval('SEQUENCE1') AS x;
CREATE SEQUENCE sequence2 INCREMENT 2 MINVALUE -2 MAXVALUE 6 CYCLE START 4;
-- @delivery prepared fetch=30
-- @compare rows=ordered because at most one row
SELECT nextval('sequence2') AS x;
-- @delivery extended
-- @spelling upper:t0
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, SUM(c2) AS sum_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, sum(md5_number_lower(concat_ws('|', c2::VARCHAR, c3::VARCHAR))) AS checksum FROM t0;
-- @session storage
INSERT INTO ${db:store}.app.t4 (c13, c6) VALUES (2, NULL), (1, NULL), (2, 4), (NULL, 4);
-- @session a
-- @delivery extended
MERGE INTO t0 USING (VALUES (2, 4), (3, 6), (3, 7), (2, 5), (0, 2)) AS s(c2, c3) ON t0.c3 = s.c3 WHEN NOT MATCHED AND s.c2 % 4 = 2 THEN DO NOTHING WHEN NOT MATCHED AND s.c2 = 105 THEN INSERT (c2, c3) VALUES (s.c2, s.c3);
-- @spelling upper:t0
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, SUM(c2) AS sum_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, sum(md5_number_lower(concat_ws('|', c2::VARCHAR, c3::VARCHAR))) AS checksum FROM t0;
-- @delivery extended
-- @spelling upper:t0 quote:c3
UPDATE t0 SET (c2, c3) = (1, DEFAULT) WHERE c2 < 105;
-- @delivery prepared
-- @params BIGINT '0'
UPDATE t4 SET (c8, c6) = ($1::BIGINT, c6 + 2);
-- @session storage
SELECT * FROM ${db:store}.app.t0;
SELECT * FROM ${db:store}.app.t4;
COPY (SELECT * FROM ${db:store}.app.t0) TO '${dir:files}/copy_31_0.parquet' (FORMAT parquet, PARQUET_VERSION v2);
-- @spelling leading-comment
SELECT * FROM read_parquet('${dir:files}/copy_31_0.parquet');
SELECT * FROM ${db:store}.app.t0;
SELECT * FROM ${db:store}.app.t4;
-- @session b
-- @delivery prepared results=binary
-- @spelling upper:t0
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c2) AS count_0, MIN(c2) AS min_0, MAX(c2) AS max_0, SUM(c2) AS sum_0, COUNT(c3) AS count_1, MIN(c3) AS min_1, MAX(c3) AS max_1, SUM(c3) AS sum_1, sum(md5_number_lower(concat_ws('|', c2::VARCHAR, c3::VARCHAR))) AS checksum FROM t0;
-- @delivery extended fetch=7
-- @compare rows=ordered because at most one row
SELECT COUNT(*) AS row_count, COUNT(c6) AS count_0, MIN(c6) AS min_0, MAX(c6) AS max_0, SUM(c6) AS sum_0, COUNT(c7) AS count_1, MIN(c7) AS min_1, MAX(c7) AS max_1, SUM(c7) AS sum_1, COUNT(c8) AS count_2, MIN(c8) AS min_2, MAX(c8) AS max_2, SUM(c8) AS sum_2, COUNT(c13) AS count_3, MIN(c13) AS min_3, MAX(c13) AS max_3, SUM(c13) AS sum_3, sum(md5_number_lower(concat_ws('|', c6::VARCHAR, c7::VARCHAR, c8::VARCHAR, c13::VARCHAR))) AS checksum FROM t4;
-- @session storage
SELECT * FROM ${db:store}.app.t0;
SELECT * FROM ${db:store}.app.t4;
COPY (SELECT * FROM ${db:store}.app.t0) TO '${dir:files}/copy_33_0.parquet' (FORMAT parquet, ROW_GROUP_SIZE 2048);
SELECT * FROM read_parquet('${dir:files}/copy_33_0.parquet');
COPY (SELECT * FROM ${db:store}.app.t0) TO '${dir:files}/copy_33_1.parquet' (FORMAT parquet, PARQUET_VERSION v2);
-- @spelling leading-comment
SELECT * FROM read_parquet('${dir:files}/copy_33_1.parquet');
SELECT * FROM ${db:store}.app.t0;
SELECT * FROM ${db:store}.app.t4;
-- @session b
-- @delivery extended results=binary fetch=2
-- @spelling upper:t4 leading-comment
-- @compare rows=ordered because ORDER BY is total
SELECT x0, x1, x2, count(*) AS n FROM (SELECT DISTINCT a4.x0 AS x0, a4.x1 AS x1, percentile_disc(1) WITHIN GROUP (ORDER BY a4.x3 DESC NULLS LAST) FILTER (WHERE a4.x0 = '3'::INTEGER) AS x2 FROM (SELECT DISTINCT a.c6 AS x0, (((a.c13 NOT IN ('1'::INTEGER) AND a.c6 IN ('1'::INTEGER, '1'::INTEGER, '1'::INTEGER)) OR (a.c8 NOT IN ('0'::BIGINT) AND a.c7 >= '0.1'::DOUBLE))) AS x1, sum(a.c7) OVER (PARTITION BY a.c6) AS x2, count(*) OVER (RANGE BETWEEN UNBOUNDED PRECEDING AND CURRENT ROW) AS x3 FROM t4 AS a) AS a4 GROUP BY GROUPING SETS ((a4.x0), (a4.x1), (a4.x0)) HAVING greatest(a4.x0, '3'::INTEGER) >= greatest('3'::INTEGER, '3'::INTEGER)) AS q GROUP BY ALL ORDER BY ALL LIMIT 100;
