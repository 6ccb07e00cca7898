-- goldeneye case 1
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session a
-- @delivery extended
-- @expect ok
CREATE TABLE t0 (c2 INTEGER, c3 STRUCT(a INTEGER, "b c" VARCHAR)[], c4 INTEGER, c5 UUID GENERATED ALWAYS AS ('00000000-0000-4000-8000-000000000004'::UUID) VIRTUAL, c6 BOOLEAN, c7 TIMESTAMP[], c8 DECIMAL(38,10), c9 STRUCT(i BIGINT, s STRUCT(d DATE[], m MAP(VARCHAR, DECIMAL(9,4)))), CONSTRAINT k10 PRIMARY KEY (c2));
-- @delivery extended
INSERT INTO t0 (c2, c3, c4, c6, c7, c8, c9) VALUES (0, NULL, NULL, true, '[NULL]'::TIMESTAMP[], 4.7, '{''i'': NULL, ''s'': NULL}'::STRUCT(i BIGINT, s STRUCT(d DATE[], m MAP(VARCHAR, DECIMAL(9,4))))), (1, NULL, 2, NULL, NULL, 5.8, '{''i'': 0, ''s'': {''d'': NULL, ''m'': {}}}'::STRUCT(i BIGINT, s STRUCT(d DATE[], m MAP(VARCHAR, DECIMAL(9,4))))), (2, NULL, 1, true, '[]'::TIMESTAMP[], -0.0000000001, '{''i'': NULL, ''s'': NULL}'::STRUCT(i BIGINT, s STRUCT(d DATE[], m MAP(VARCHAR, DECIMAL(9,4))))), (3, '[]'::STRUCT(a INTEGER, "b c" VARCHAR)[], 4, false, NULL, -9.7, '{''i'': NULL, ''s'': NULL}'::STRUCT(i BIGINT, s STRUCT(d DATE[], m MAP(VARCHAR, DECIMAL(9,4))))), (4, '[]'::STRUCT(a INTEGER, "b c" VARCHAR)[], 1, false, NULL, 8.9, NULL);
-- @delivery prepared
CREATE TABLE t11 (c13 INTEGER, c14 INTEGER GENERATED ALWAYS AS (c15), c15 INTEGER, c16 TIME_NS, c17 INTEGER AS (COALESCE(c13, 0)), c18 INTEGER[], c19 INTEGER GENERATED ALWAYS AS (c17 - 2) VIRTUAL);
-- @delivery prepared
-- @params INTEGER '4', INTEGER '4', VARCHAR '00:00:00', VARCHAR '[NULL]', INTEGER '3', INTEGER NULL, VARCHAR '22:14:21.502298969', VARCHAR '[3, 2, 1]'
INSERT INTO t11 (c13, c15, c16, c18) VALUES ($1::INTEGER, $2::INTEGER, $3::VARCHAR::TIME_NS, $4::VARCHAR::INTEGER[]), ($5::INTEGER, $6::INTEGER, $7::VARCHAR::TIME_NS, $8::VARCHAR::INTEGER[]);
DELETE FROM t11 WHERE c19 NOT IN (4, 3);
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c13, c14, c15, c16, c17, c18, c19 FROM t11;
-- @delivery prepared
-- @params VARCHAR '22:27:24.317796590', VARCHAR NULL, INTEGER '3'
INSERT INTO t11 (c16, c18, c13) VALUES ($1::VARCHAR::TIME_NS, $2::VARCHAR::INTEGER[], $3::INTEGER);
-- @delivery prepared
-- @expect ok
BEGIN;
-- @delivery extended
SELECT count(*) AS row_count FROM t0;
INSERT INTO t11 (c13, c15, c16, c18) VALUES (3, 3, '12:34:56.000000001'::TIME_NS, '[NULL]'::INTEGER[]), (0, 3, '08:06:40.077468755'::TIME_NS, '[1, NULL, -2147483648]'::INTEGER[]), (2, 1, '23:59:59.999999999'::TIME_NS, '[3, 2, 1]'::INTEGER[]), (4, 1, '12:34:56.000000001'::TIME_NS, '[]'::INTEGER[]), (NULL, 4, '10:27:31.133164288'::TIME_NS, '[]'::INTEGER[]);
-- @compare rows=bag because no ORDER BY
SELECT c13, c14, c15, c16, c17, c18, c19 FROM t11;
-- @compare rows=bag because no ORDER BY
SELECT c4, COUNT(*) AS row_count FROM t0 GROUP BY c4;
DELETE FROM t0 WHERE (c2 NOT BETWEEN '2'::INTEGER AND c4 OR 1 = 0);
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c2, COUNT(*) AS row_count FROM t0 GROUP BY c2;
-- @session b
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @compare rows=bag because no ORDER BY
SELECT c6, COUNT(*) AS row_count FROM t0 GROUP BY c6;
COMMIT;
-- @session a
-- @delivery prepared
INSERT INTO t11 (c13, c15) VALUES (DEFAULT, 3), (DEFAULT, 2), (DEFAULT, 3);
COMMIT;
-- @delivery extended
-- @params INTEGER '4'
DELETE FROM t11 WHERE c19 < $1::INTEGER;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c19, COUNT(*) AS row_count FROM t11 GROUP BY c19;
-- @expect ok
BEGIN;
-- @delivery extended results=binary
SELECT count(*) AS row_count FROM t0;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c15, COUNT(*) AS row_count FROM t11 GROUP BY c15;
-- @delivery prepared params=binary
-- @params INTEGER '1'
DELETE FROM t11 WHERE c13 < $1::INTEGER;
DELETE FROM t0;
-- @delivery extended
-- @params INTEGER '3'
DELETE FROM t11 WHERE c17 = $1::INTEGER;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c17, COUNT(*) AS row_count FROM t11 GROUP BY c17;
COMMIT;
-- @delivery pipeline
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @delivery extended
INSERT INTO t11 (c13, c15, c16, c18) VALUES (0, 3, '11:17:20.077575142'::TIME_NS, NULL), (1, DEFAULT, '00:00:00'::TIME_NS, NULL), (DEFAULT, DEFAULT, '24:00:00'::TIME_NS, '[]'::INTEGER[]), (DEFAULT, 1, NULL, '[NULL]'::INTEGER[]), (0, DEFAULT, '11:17:20.077575142'::TIME_NS, NULL);
INSERT INTO t0 (c2, c3, c4, c6, c7, c8, c9) VALUES ('3'::INTEGER, '[{''a'': 1, ''b c'': ''x''}, NULL]'::STRUCT(a INTEGER, "b c" VARCHAR)[], DEFAULT, 'false'::BOOLEAN, '[]'::TIMESTAMP[], '-0.0000000001'::DECIMAL(38,10), DEFAULT);
INSERT INTO t11 (c13, c15, c16, c18) VALUES (NULL, 1, NULL, '[3, 2, 1]'::INTEGER[]);
-- @session b
-- @expect ok
BEGIN;
-- @delivery prepared results=binary
SELECT count(*) AS row_count FROM t0;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c17, COUNT(*) AS row_count FROM t11 GROUP BY c17;
-- @session a
ROLLBACK;
-- @session b
COMMIT;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9 FROM t0;
-- @delivery extended
-- @params INTEGER '1', INTEGER '0', INTEGER '4'
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9 FROM t0 WHERE c2 IN ($1::INTEGER, $2::INTEGER, $3::INTEGER);
-- @delivery extended results=binary fetch=30
-- @compare rows=bag because no ORDER BY
SELECT c13, c14, c15, c16, c17, c18, c19 FROM t11;
-- @compare rows=ordered because ORDER BY is total
SELECT encode(q.x0::VARCHAR) AS x0, x1, x2, x3, x4, x5, x6, x7, count(*) AS n FROM (SELECT a.c7 AS x0, ((a.c5 NOT IN (a.c5, a.c5, a.c5))) AS x1, (TRY_CAST(a.c8 AS DOUBLE) IN ('3.3333333333333335'::DOUBLE, NULL)) AS x2, (CASE WHEN false THEN a.c5 END NOT BETWEEN '0192e2c8-2f3a-7c4d-8e5f-0123456789ab'::UUID AND '0192e2c8-2f3a-7c4d-8e5f-0123456789ab'::UUID) AS x3, (NULL = a.c3) AS x4, uuid_extract_version(a.c5) AS x5, (if(a.c6, a2.c16, a2.c16) <> '12:34:56.000000001'::TIME_NS) AS x6, CAST(a2.c16 AS VARCHAR) AS x7 FROM t0 AS a LEFT JOIN t11 AS a2 ON TRY_CAST(a.c2 AS INTEGER) = a2.c13) AS q GROUP BY ALL ORDER BY ALL LIMIT 100;
