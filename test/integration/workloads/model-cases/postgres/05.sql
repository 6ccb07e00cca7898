-- goldeneye case 1
-- features: checked-writes, commit, compound-key, default-value, insert, integrity-checks, literal, merge, parameter, read-elsewhere, returning, rollback, runtime-error-in-transaction, type-date, type-integer, write-beside-snapshot
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session c
-- @session a
-- @expect ok
CREATE TABLE t0 (c2 INTEGER DEFAULT 1, c3 DATE DEFAULT '2000-01-04'::DATE, CONSTRAINT k4 PRIMARY KEY (c3, c2));
-- @spelling upper:c2 upper:c3 leading-comment block-comment line-comment
INSERT INTO t0 (c2, c3) VALUES (0, '2000-01-01'::DATE), (1, '2000-01-02'::DATE), (2, '2000-01-03'::DATE), (3, '2000-01-04'::DATE), (4, '2000-01-05'::DATE);
-- @session b
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended results=binary fetch=7
-- @spelling quote:t0 block-comment line-comment
SELECT count(*) AS row_count FROM t0;
-- @delivery extended
-- @spelling quote:t0 quote:c3 quote:c2 leading-comment
-- @params DATE '2000-01-06', INTEGER '5'
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c3, c2) VALUES ($1::DATE, $2::INTEGER) RETURNING t0.c2, t0.c3;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0;
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c3, c2) VALUES ('2000-01-07'::DATE, 6), ('2000-01-08'::DATE, 7), ('2000-01-09'::DATE, 8) RETURNING t0.c2, t0.c3;
-- @delivery extended results=binary
SELECT 2147483647 + 1 AS x;
-- @delivery extended
-- @spelling lower-keywords
COMMIT;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @spelling quote:t0 block-comment line-comment
SELECT count(*) AS row_count FROM t0;
-- @delivery prepared
-- @spelling upper:c3 upper:c2 lower-keywords
-- @params DATE '2000-01-05'
MERGE INTO t0 USING (SELECT c3, MAX(c2) AS c2 FROM t0 WHERE t0.c3 = $1::DATE GROUP BY c3) AS s ON t0.c3 = s.c3 WHEN MATCHED THEN DELETE WHEN NOT MATCHED AND s.c3 IS NULL THEN INSERT (c2, c3) VALUES (s.c2, s.c3);
-- @spelling quote:c3 quote:t0 lower-keywords
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0 WHERE c2 IN (6, 7, 1, 5, 0, 4);
-- @spelling lower-keywords
COMMIT;
-- @delivery extended
-- @spelling leading-comment block-comment line-comment
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c2, c3) VALUES (1, '2000-01-01'::DATE) RETURNING t0.c2, t0.c3;
-- @delivery prepared
MERGE INTO t0 USING (VALUES (2, '2000-01-03'::DATE), (3, '2000-01-04'::DATE), (0, '2000-01-01'::DATE), (1, '2000-01-02'::DATE), (6, '2000-01-07'::DATE), (4, '2000-01-05'::DATE), (7, '2000-01-08'::DATE)) AS s(c2, c3) ON t0.c2 = s.c2 WHEN MATCHED AND s.c2 > 3 THEN DELETE WHEN MATCHED THEN DELETE;
-- @session a
-- @delivery prepared
-- @spelling quote:c2 lower-keywords leading-comment block-comment
-- @params INTEGER '0'
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0 WHERE c2 = $1::INTEGER;
-- @session c
MERGE INTO t0 USING (SELECT c2 FROM t0 WHERE (t0.c3 NOT BETWEEN '2000-01-02'::DATE AND t0.c3 OR t0.c3 IN ('2000-01-05'::DATE, '2000-01-05'::DATE)) GROUP BY c2) AS s ON t0.c2 = s.c2 WHEN MATCHED AND s.c2 = 0 THEN DO NOTHING WHEN MATCHED THEN DELETE WHEN NOT MATCHED AND s.c2 < 2 THEN INSERT (c2, c3) VALUES (s.c2, '2000-01-04'::DATE) WHEN NOT MATCHED THEN INSERT (c2, c3) VALUES (s.c2, '2000-01-03'::DATE);
-- @session b
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c3, c2) VALUES ('2000-01-10'::DATE, 9), ('2000-01-11'::DATE, 10), ('2000-01-12'::DATE, 11) RETURNING t0.c2, t0.c3;
-- @delivery pipeline
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @spelling quote:t0 block-comment line-comment
SELECT count(*) AS row_count FROM t0;
-- @session c
-- @spelling lower-keywords leading-comment line-comment
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c2, c3) VALUES (4, '2000-01-01'::DATE) RETURNING t0.c2;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0;
-- @delivery pipeline
-- @spelling quote:t0 upper:c2 leading-comment block-comment
INSERT INTO t0 (c3, c2) VALUES ('2000-01-13'::DATE, 12), ('2000-01-14'::DATE, 13), ('2000-01-15'::DATE, 14), ('2000-01-16'::DATE, 15);
MERGE INTO t0 USING (SELECT c3, MAX(c2) AS c2 FROM t0 WHERE t0.c2 IS DISTINCT FROM 4 GROUP BY c3) AS s ON t0.c3 = s.c3 WHEN MATCHED AND t0.c2 IS DISTINCT FROM 2 THEN DELETE WHEN MATCHED AND NOT (t0.c2 BETWEEN 3 AND s.c2 AND s.c2 >= 3) THEN DELETE WHEN NOT MATCHED THEN INSERT (c3, c2) VALUES (s.c3, s.c2);
-- @session a
-- @delivery prepared fetch=2
-- @spelling quote:c2 lower-keywords block-comment
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0 WHERE c3 < '2000-01-05'::DATE;
-- @session b
SELECT '2024-02-30'::DATE AS x;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0;
-- @delivery prepared
ROLLBACK;
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0;
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0;
-- @delivery prepared results=binary fetch=2
-- @params DATE '2000-01-03'
-- @compare rows=bag because no ORDER BY
SELECT c2, c3 FROM t0 WHERE c3 < $1::DATE;
