-- goldeneye case 1
-- features: checked-writes, commit, compound-key, default-value, delete, duplicate-rows, insert, integrity-checks, key-update, literal, merge, nextval-in-failed-write, nextval-rolled-back, on-conflict-nothing, parameter, read-elsewhere, returning, rollback, type-date, type-integer, type-list, type-varchar, volatile-values
-- @volatile v
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session c
-- @session a
-- @delivery prepared
-- @expect ok
CREATE TABLE t0 (c2 INTEGER, c3 VARCHAR DEFAULT NULL, c4 INTEGER, c5 INTEGER, c6 TIMESTAMP[] DEFAULT '[NULL]'::TIMESTAMP[], v VARCHAR, PRIMARY KEY (c2, c4));
-- @delivery extended
-- @params INTEGER '0', VARCHAR 'ab', INTEGER '0', INTEGER '2', VARCHAR '[NULL]', VARCHAR 'plain', INTEGER '1', VARCHAR 'a long shared prefix 4', INTEGER '1', INTEGER '0', VARCHAR '[''2024-02-29 12:34:56.000001'', NULL]', VARCHAR NULL, INTEGER '2', VARCHAR NULL, INTEGER '2', INTEGER NULL, VARCHAR '[]', VARCHAR NULL, INTEGER '3', VARCHAR '', INTEGER '3', INTEGER '1', VARCHAR '[]', VARCHAR 'plain', INTEGER '4', VARCHAR 'ab', INTEGER '4', INTEGER '4', VARCHAR '[]', VARCHAR 'plain'
INSERT INTO t0 (c2, c3, c4, c5, c6, v) VALUES ($1::INTEGER, $2::VARCHAR, $3::INTEGER, $4::INTEGER, $5::VARCHAR::TIMESTAMP[], $6::VARCHAR), ($7::INTEGER, $8::VARCHAR, $9::INTEGER, $10::INTEGER, $11::VARCHAR::TIMESTAMP[], $12::VARCHAR), ($13::INTEGER, $14::VARCHAR, $15::INTEGER, $16::INTEGER, $17::VARCHAR::TIMESTAMP[], $18::VARCHAR), ($19::INTEGER, $20::VARCHAR, $21::INTEGER, $22::INTEGER, $23::VARCHAR::TIMESTAMP[], $24::VARCHAR), ($25::INTEGER, $26::VARCHAR, $27::INTEGER, $28::INTEGER, $29::VARCHAR::TIMESTAMP[], $30::VARCHAR);
CREATE TABLE t7 (c9 DATE, c10 INTEGER, c11 VARCHAR DEFAULT 'ab', c12 VARCHAR DEFAULT 'a long shared prefix 3', c13 VARCHAR DEFAULT 'a long shared prefix 4'::VARCHAR, v VARCHAR);
-- @delivery prepared
-- @params DATE NULL, INTEGER NULL, VARCHAR '', VARCHAR 'a long shared prefix 3', VARCHAR NULL, VARCHAR '', DATE '2000-01-01', INTEGER '0', VARCHAR 'a long shared prefix 3', VARCHAR 'ab', VARCHAR 'a long shared prefix 3', VARCHAR '', DATE '2000-01-02', INTEGER '0', VARCHAR 'a', VARCHAR 'a long shared prefix 3', VARCHAR 'ab', VARCHAR NULL, DATE '2000-01-03', INTEGER '4', VARCHAR 'a long shared prefix 4', VARCHAR 'a', VARCHAR 'a', VARCHAR 'plain', DATE '2000-01-01', INTEGER '0', VARCHAR 'a long shared prefix 3', VARCHAR 'a', VARCHAR 'a', VARCHAR ''
INSERT INTO t7 (c9, c10, c11, c12, c13, v) VALUES ($1::DATE, $2::INTEGER, $3::VARCHAR, $4::VARCHAR, $5::VARCHAR, $6::VARCHAR), ($7::DATE, $8::INTEGER, $9::VARCHAR, $10::VARCHAR, $11::VARCHAR, $12::VARCHAR), ($13::DATE, $14::INTEGER, $15::VARCHAR, $16::VARCHAR, $17::VARCHAR, $18::VARCHAR), ($19::DATE, $20::INTEGER, $21::VARCHAR, $22::VARCHAR, $23::VARCHAR, $24::VARCHAR), ($25::DATE, $26::INTEGER, $27::VARCHAR, $28::VARCHAR, $29::VARCHAR, $30::VARCHAR);
-- @session c
-- @delivery prepared
-- @params VARCHAR NULL, INTEGER '4'
MERGE INTO t0 USING (SELECT c5, MAX(c2) AS c2, MAX(c4) AS c4 FROM t0 GROUP BY c5) AS s ON t0.c4 = s.c5 WHEN MATCHED AND t0.c4 IS NULL THEN UPDATE SET c6 = $1::VARCHAR::TIMESTAMP[], v = 'plain'::VARCHAR, c2 = s.c2, c4 = COALESCE(s.c2, 2), c5 = s.c5, c3 = ''::VARCHAR WHEN MATCHED THEN UPDATE SET c5 = s.c2, c4 = COALESCE(s.c2, 1) WHEN NOT MATCHED THEN INSERT (c2, c3, c4, c5, c6, v) VALUES (s.c5, NULL::VARCHAR, s.c5, CASE WHEN s.c4 <> $2::INTEGER THEN s.c2 ELSE 0 END, NULL::TIMESTAMP[], ''::VARCHAR);
-- @delivery pipeline results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0;
-- @session a
-- @may-reject
CREATE SEQUENCE side14_ids;
-- @delivery extended
-- @may-reject
CREATE TABLE side14 (k INTEGER NOT NULL, v BIGINT DEFAULT nextval('side14_ids'));
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @may-reject
INSERT INTO side14 (k) VALUES (1);
-- @delivery extended
ROLLBACK;
-- @may-reject
INSERT INTO side14 (k) VALUES (0);
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0;
-- @delivery prepared params=binary
-- @params INTEGER '2'
MERGE INTO t0 USING (SELECT c5, MAX(c2) AS c2, MAX(c4) AS c4 FROM t0 GROUP BY c5) AS s ON t0.c2 = s.c5 WHEN MATCHED AND t0.c4 > $1::INTEGER THEN UPDATE SET c6 = '[]'::TIMESTAMP[], c3 = 'a'::VARCHAR;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0 WHERE t0.c3 = ''::VARCHAR;
-- @session b
-- @delivery prepared
-- @may-reject
CREATE SEQUENCE side15_ids;
-- @may-reject
CREATE TABLE side15 (k INTEGER NOT NULL, v BIGINT DEFAULT nextval('side15_ids'));
-- @may-reject
-- @expect constraint
INSERT INTO side15 (k) SELECT nullif(i, 40) FROM generate_series(1, 40) AS series(i);
-- @delivery extended
-- @may-reject
INSERT INTO side15 (k) VALUES (0);
-- @session a
-- @delivery extended
-- @params DATE '2000-01-02'
DELETE FROM t7 WHERE (c9 = $1::DATE OR c13 IS NOT DISTINCT FROM c12);
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c9, c10, c11, c12, c13, v IS NULL AS v_is_null FROM t7;
-- @delivery prepared
DELETE FROM t7 WHERE c9 = '2000-01-03'::DATE;
-- @delivery prepared results=binary
-- @params VARCHAR 'a long shared prefix 3', INTEGER '0', VARCHAR '[NULL]'
-- @compare rows=bag because RETURNING has no order
MERGE INTO t0 USING (SELECT c10 FROM t7 WHERE t7.c11 IS DISTINCT FROM t7.c12 GROUP BY c10) AS s ON t0.c4 = s.c10 WHEN MATCHED AND t0.c3 IS NOT DISTINCT FROM $1::VARCHAR THEN UPDATE SET c3 = 'ab'::VARCHAR, c2 = DEFAULT, c5 = CASE WHEN s.c10 >= $2::INTEGER THEN s.c10 ELSE 4 END, c6 = $3::VARCHAR::TIMESTAMP[], c4 = s.c10, v = NULL::VARCHAR WHEN MATCHED THEN DELETE WHEN NOT MATCHED BY TARGET THEN INSERT (v, c3, c6, c4, c5, c2) VALUES (''::VARCHAR, 'a long shared prefix 4'::VARCHAR, '[]'::TIMESTAMP[], s.c10, s.c10, s.c10) RETURNING c4, c5, merge_action, c6, c3, c2;
-- @delivery extended
MERGE INTO t7 USING (VALUES (NULL::DATE, NULL::INTEGER, NULL::VARCHAR, 'a long shared prefix 6'::VARCHAR, 'ab'::VARCHAR, NULL::VARCHAR), ('2000-01-03'::DATE, 4, 'a long shared prefix 3'::VARCHAR, 'a long shared prefix 7'::VARCHAR, NULL::VARCHAR, 'plain'::VARCHAR), ('2000-01-05'::DATE, 4, 'a long shared prefix 3'::VARCHAR, 'ab'::VARCHAR, 'a long shared prefix 3'::VARCHAR, NULL::VARCHAR)) AS s(c9, c10, c11, c12, c13, v) ON t7.c12 = s.c12 WHEN MATCHED AND t7.c11 <> 'ab'::VARCHAR THEN DELETE WHEN MATCHED AND t7.c12 < 'a'::VARCHAR THEN DELETE WHEN MATCHED AND s.c9 IS NOT NULL THEN DELETE WHEN NOT MATCHED THEN INSERT (c9, c10, c11, c12, c13, v) VALUES (s.c9, DEFAULT, s.c11, s.c12, s.c13, DEFAULT);
-- @delivery pipeline
-- @compare rows=bag because RETURNING has no order
DELETE FROM t7 WHERE c10 = 4 RETURNING c11, c13, c9, c12, c10;
-- @session c
-- @delivery prepared
DELETE FROM t0;
-- @delivery prepared
INSERT INTO t7 (v, c10, c12, c13, c9) VALUES (''::VARCHAR, 3, 'a long shared prefix 3'::VARCHAR, ''::VARCHAR, '2000-01-01'::DATE), (''::VARCHAR, 3, 'a long shared prefix 3'::VARCHAR, ''::VARCHAR, '2000-01-01'::DATE);
-- @session a
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @delivery prepared results=binary
-- @compare rows=bag because RETURNING has no order
INSERT INTO t7 (c9, c10, c11, c12, c13, v) VALUES (NULL, 1, 'ab'::VARCHAR, ''::VARCHAR, 'ab'::VARCHAR, 'plain'::VARCHAR), ('2000-01-03'::DATE, NULL, ''::VARCHAR, NULL, DEFAULT, 'plain'::VARCHAR), (NULL, 3, 'a'::VARCHAR, NULL, DEFAULT, 'plain'::VARCHAR), (NULL, 1, 'ab'::VARCHAR, ''::VARCHAR, 'ab'::VARCHAR, 'plain'::VARCHAR) RETURNING c12, c11, c9, c13, c10;
-- @delivery extended
-- @params INTEGER '0', VARCHAR 'a long shared prefix 4', INTEGER '0', INTEGER '2', VARCHAR NULL, VARCHAR NULL, INTEGER '1', VARCHAR 'ab', INTEGER '1', INTEGER '3', VARCHAR '[''2024-02-29 12:34:56.000001'', NULL]', VARCHAR '', INTEGER '2', VARCHAR 'ab', INTEGER '2', INTEGER '3', VARCHAR NULL, VARCHAR NULL, INTEGER '3', VARCHAR 'a long shared prefix 4', INTEGER '3', INTEGER '0', VARCHAR '[NULL]', VARCHAR ''
INSERT INTO t0 (c2, c3, c4, c5, c6, v) VALUES ($1::INTEGER, $2::VARCHAR, $3::INTEGER, $4::INTEGER, $5::VARCHAR::TIMESTAMP[], $6::VARCHAR), ($7::INTEGER, $8::VARCHAR, $9::INTEGER, $10::INTEGER, $11::VARCHAR::TIMESTAMP[], $12::VARCHAR), ($13::INTEGER, $14::VARCHAR, $15::INTEGER, $16::INTEGER, $17::VARCHAR::TIMESTAMP[], $18::VARCHAR), ($19::INTEGER, $20::VARCHAR, $21::INTEGER, $22::INTEGER, $23::VARCHAR::TIMESTAMP[], $24::VARCHAR);
-- @session c
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0 WHERE c4 IS DISTINCT FROM 3;
-- @session a
-- @compare rows=bag because RETURNING has no order
INSERT INTO t0 (c6, c3, c2, c4) VALUES ('[''2024-02-29 12:34:56.000001'', NULL]'::TIMESTAMP[], ''::VARCHAR, 1, 1), (NULL, ''::VARCHAR, 0, 0) ON CONFLICT DO NOTHING RETURNING c2, c3;
-- @delivery extended params=binary
-- @params INTEGER '3', VARCHAR 'a long shared prefix 3', VARCHAR 'a'
DELETE FROM t0 WHERE (c5 BETWEEN $1::INTEGER AND c4 AND c3 IN ($2::VARCHAR, $3::VARCHAR));
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0;
-- @session a
COMMIT;
-- @session b
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0;
-- @delivery extended params=binary
-- @params INTEGER '4', INTEGER '2', INTEGER '5', INTEGER '0', INTEGER '6'
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0 WHERE c2 IN ($1::INTEGER, $2::INTEGER, $3::INTEGER, $4::INTEGER, $5::INTEGER);
-- @compare rows=bag because no ORDER BY
SELECT c9, c10, c11, c12, c13, v IS NULL AS v_is_null FROM t7;
