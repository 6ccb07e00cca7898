-- goldeneye case 1
-- features: checked-writes, commit, compound-key, default-value, insert, integrity-checks, invalid-row, literal, merge, parameter, read-elsewhere, rollback, subquery, type-double, type-integer, type-varchar, volatile-values, volatile-write
-- @volatile v
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session a
-- @delivery prepared
-- @expect ok
CREATE TABLE t0 (c2 VARCHAR COLLATE "C" DEFAULT 'a long shared prefix 3'::VARCHAR, c3 INTEGER, c4 VARCHAR COLLATE "C" DEFAULT 'a'::VARCHAR NOT NULL, c5 VARCHAR COLLATE "C" DEFAULT 'ab'::VARCHAR, c6 INTEGER NOT NULL, v VARCHAR COLLATE "C", CONSTRAINT k7 UNIQUE (c5, c3));
INSERT INTO t0 (c2, c3, c4, c5, c6, v) VALUES ('ab'::VARCHAR, 0, 'a'::VARCHAR, 'a'::VARCHAR, 2, 'plain'::VARCHAR), (''::VARCHAR, 1, ''::VARCHAR, 'ab'::VARCHAR, 3, 'plain'::VARCHAR), ('a long shared prefix 3'::VARCHAR, 2, 'a'::VARCHAR, ''::VARCHAR, 1, 'plain'::VARCHAR), ('ab'::VARCHAR, 3, ''::VARCHAR, 'a long shared prefix 3'::VARCHAR, 2, 'plain'::VARCHAR), ('a'::VARCHAR, 4, 'a'::VARCHAR, 'a long shared prefix 4'::VARCHAR, 2, ''::VARCHAR);
-- @delivery pipeline
CREATE TABLE t8 (c10 DOUBLE PRECISION UNIQUE, c11 INTEGER DEFAULT 1, c12 DOUBLE PRECISION, v VARCHAR COLLATE "C");
-- @delivery prepared
-- @spelling upper:t8 quote:v
-- @params DOUBLE '0.5', INTEGER '2', DOUBLE '3.5', VARCHAR '', DOUBLE '1.5', INTEGER '4', DOUBLE NULL, VARCHAR NULL, DOUBLE '2.5', INTEGER '1', DOUBLE '4.5', VARCHAR 'plain', DOUBLE '3.5', INTEGER '0', DOUBLE '4.5', VARCHAR '', DOUBLE '4.5', INTEGER '1', DOUBLE '0.5', VARCHAR ''
INSERT INTO t8 (c10, c11, c12, v) VALUES ($1::DOUBLE PRECISION, $2::INTEGER, $3::DOUBLE PRECISION, $4::VARCHAR), ($5::DOUBLE PRECISION, $6::INTEGER, $7::DOUBLE PRECISION, $8::VARCHAR), ($9::DOUBLE PRECISION, $10::INTEGER, $11::DOUBLE PRECISION, $12::VARCHAR), ($13::DOUBLE PRECISION, $14::INTEGER, $15::DOUBLE PRECISION, $16::VARCHAR), ($17::DOUBLE PRECISION, $18::INTEGER, $19::DOUBLE PRECISION, $20::VARCHAR);
-- @session b
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery prepared params=binary
-- @params VARCHAR '', DOUBLE '5.5', INTEGER '2', VARCHAR '', DOUBLE '6.5', VARCHAR '', DOUBLE '7.5', INTEGER '2'
INSERT INTO t8 (v, c10, c11) VALUES ($1::VARCHAR, $2::DOUBLE PRECISION, $3::INTEGER), ($4::VARCHAR, $5::DOUBLE PRECISION, DEFAULT), ($6::VARCHAR, $7::DOUBLE PRECISION, $8::INTEGER);
-- @delivery prepared
-- @params DOUBLE '7.5', DOUBLE '0.5', DOUBLE '3.5'
-- @compare rows=bag because no ORDER BY
SELECT v IS NULL AS v_is_null, c11, c12 FROM t8 WHERE c10 IN ($1::DOUBLE PRECISION, $2::DOUBLE PRECISION, $3::DOUBLE PRECISION);
-- @delivery pipeline
COMMIT;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @spelling upper:t0 upper:c3 upper:c4 upper:c6 upper:v
INSERT INTO t0 (c2, c3, c4, c5, c6, v) VALUES (DEFAULT, 5, 'a long shared prefix 3'::VARCHAR, 'a long shared prefix 5'::VARCHAR, 2, 'plain'::VARCHAR), (DEFAULT, 8, 'a long shared prefix 3'::VARCHAR, 'a long shared prefix 8'::VARCHAR, NULL, NULL), (DEFAULT, 6, 'a'::VARCHAR, 'a long shared prefix 6'::VARCHAR, 2, ''::VARCHAR), ('a long shared prefix 4'::VARCHAR, 7, 'ab'::VARCHAR, 'a long shared prefix 7'::VARCHAR, 2, ''::VARCHAR);
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0;
-- @delivery prepared
COMMIT;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery prepared
-- @params DOUBLE NULL, VARCHAR 'ab', DOUBLE '0.5', VARCHAR NULL
INSERT INTO t8 (c10, c11, c12, v) VALUES ($1::DOUBLE PRECISION, (SELECT MAX(q.c3) AS m FROM t0 AS q WHERE q.c5 IS DISTINCT FROM $2::VARCHAR), $3::DOUBLE PRECISION, $4::VARCHAR);
COMMIT;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
INSERT INTO t0 (v, c4, c3, c6, c5) VALUES (''::VARCHAR, 'ab'::VARCHAR, 9, 0, 'a long shared prefix 9'::VARCHAR);
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0;
-- @delivery prepared
ROLLBACK;
-- @delivery extended
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended
INSERT INTO t8 DEFAULT VALUES;
-- @delivery prepared
ROLLBACK;
-- @delivery pipeline
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery prepared
MERGE INTO t0 USING (SELECT c5, MAX(c3) AS c3, MAX(c6) AS c6 FROM t0 GROUP BY c5) AS s ON t0.c5 = s.c5 WHEN MATCHED AND NOT (t0.c4 LIKE '_' AND t0.c3 = 2) THEN UPDATE SET c6 = s.c6, c4 = ''::VARCHAR WHEN MATCHED AND t0.c3 IN (0, 1) THEN UPDATE SET c4 = 'ab'::VARCHAR, c2 = s.c5, v = NULL::VARCHAR, c6 = s.c6 WHEN NOT MATCHED THEN DO NOTHING;
-- @session a
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0;
-- @session b
-- @spelling quote:t0 upper:c2 quote:c3 quote:c4 quote:c5 upper:c6
-- @may-reject
INSERT INTO t0 (c2, c3, c4, c5, c6, v) VALUES ('a long shared prefix 3'::VARCHAR, 3, ''::VARCHAR, 'a long shared prefix 3'::VARCHAR, 2, CAST(random() AS VARCHAR)), ('a'::VARCHAR, 6, 'a long shared prefix 4'::VARCHAR, 'a long shared prefix 6'::VARCHAR, 1, CAST(random() AS VARCHAR)), (''::VARCHAR, 1, 'a long shared prefix 4'::VARCHAR, 'ab'::VARCHAR, 2, CAST(random() AS VARCHAR)) ON CONFLICT (c3, c5) DO UPDATE SET v = CAST(random() AS VARCHAR), c6 = excluded.c3 + 2 WHERE excluded.c3 <= 3;
-- @delivery extended
-- @may-reject
UPDATE t0 SET v = CAST(transaction_timestamp() AS VARCHAR), c6 = c6 + 2, c2 = DEFAULT WHERE (c3 = 0 OR NOT EXISTS (SELECT q.c11 FROM t8 AS q WHERE q.c11 = 4 AND q.c11 = t0.c3));
-- @spelling upper:t0 quote:c2 upper:c4 upper:c6 quote:v
-- @may-reject
INSERT INTO t0 (c2, c3, c4, c5, c6, v) VALUES ('ab'::VARCHAR, 10, 'a'::VARCHAR, 'a long shared prefix 10'::VARCHAR, 1, CAST(CURRENT_TIMESTAMP AS VARCHAR));
-- @delivery extended
-- @may-reject
INSERT INTO t0 (c2, c3, c4, c5, c6, v) VALUES ('a long shared prefix 3'::VARCHAR, 11, 'a long shared prefix 3'::VARCHAR, 'a long shared prefix 11'::VARCHAR, 4, CAST(RANDOM(/* none */) AS VARCHAR));
-- @spelling quote:c2 quote:c3 quote:c4 quote:v
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0 WHERE c3 IN (1, 7);
-- @delivery extended
-- @spelling quote:t0 upper:c3 upper:c5 upper:c6
-- @params INTEGER '3', VARCHAR 'a long shared prefix 3'
MERGE INTO t0 USING (VALUES ('ab'::VARCHAR, 2, 'a long shared prefix 4'::VARCHAR, ''::VARCHAR, 3, ''::VARCHAR), ('a'::VARCHAR, 0, ''::VARCHAR, 'a'::VARCHAR, 4, ''::VARCHAR), ('a long shared prefix 3'::VARCHAR, 3, 'a'::VARCHAR, 'a long shared prefix 3'::VARCHAR, 4, NULL::VARCHAR), (NULL::VARCHAR, 4, ''::VARCHAR, 'a long shared prefix 4'::VARCHAR, 1, 'plain'::VARCHAR), ('a'::VARCHAR, 6, 'ab'::VARCHAR, 'a long shared prefix 6'::VARCHAR, 3, 'plain'::VARCHAR), ('a long shared prefix 4'::VARCHAR, 1, 'ab'::VARCHAR, 'ab'::VARCHAR, 2, 'plain'::VARCHAR), (NULL::VARCHAR, 7, 'a'::VARCHAR, 'a long shared prefix 7'::VARCHAR, 3, 'plain'::VARCHAR)) AS s(c2, c3, c4, c5, c6, v) ON t0.c3 = s.c3 WHEN MATCHED AND t0.c5 IS NULL THEN UPDATE SET c4 = s.c4 WHEN MATCHED AND s.c3 > $1::INTEGER THEN UPDATE SET v = 'plain'::VARCHAR WHEN MATCHED THEN DELETE WHEN NOT MATCHED AND (NULL::BOOLEAN AND s.c2 <= $2::VARCHAR) THEN INSERT (c2, c3, c4, c5, c6, v) VALUES (s.c4, s.c3, DEFAULT, s.c5, DEFAULT, s.v) WHEN NOT MATCHED THEN INSERT (c2, c3, c4, c5, c6, v) VALUES (DEFAULT, s.c3, s.c4, COALESCE(s.c2, NULL::VARCHAR), s.c6, s.v);
-- @delivery extended
-- @spelling upper:c6 quote:v
-- @params VARCHAR '', INTEGER '12', VARCHAR '', VARCHAR 'a long shared prefix 12', INTEGER '2', VARCHAR '', VARCHAR 'a', INTEGER '13', VARCHAR 'ab', VARCHAR 'a long shared prefix 13', INTEGER '0', VARCHAR '', VARCHAR 'a long shared prefix 4', INTEGER '14', VARCHAR '', VARCHAR 'a long shared prefix 14', INTEGER '4', VARCHAR 'plain'
INSERT INTO t0 (c2, c3, c4, c5, c6, v) VALUES ($1::VARCHAR, $2::INTEGER, $3::VARCHAR, $4::VARCHAR, $5::INTEGER, $6::VARCHAR), ($7::VARCHAR, $8::INTEGER, $9::VARCHAR, $10::VARCHAR, $11::INTEGER, $12::VARCHAR), ($13::VARCHAR, $14::INTEGER, $15::VARCHAR, $16::VARCHAR, $17::INTEGER, $18::VARCHAR);
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0;
-- @spelling upper:c10 upper:v
INSERT INTO t8 (c10, c11, c12, v) VALUES (NULL, 0, '4.5'::DOUBLE PRECISION, 'plain'::VARCHAR);
-- @delivery prepared
COMMIT;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended params=binary
-- @spelling upper:c5 upper:c6 upper:v
-- @params INTEGER '15', VARCHAR 'a', VARCHAR 'a long shared prefix 15', INTEGER '2', VARCHAR '', VARCHAR '', INTEGER '0', VARCHAR 'ab', VARCHAR 'a long shared prefix 19', INTEGER '4', VARCHAR 'plain', INTEGER '16', VARCHAR '', VARCHAR 'a long shared prefix 16', INTEGER '4', VARCHAR 'plain', INTEGER '17', VARCHAR 'ab', VARCHAR 'a long shared prefix 17', INTEGER '1', VARCHAR '', INTEGER '18', VARCHAR 'ab', VARCHAR 'a long shared prefix 18', INTEGER '4', VARCHAR 'plain'
INSERT INTO t0 (c2, c3, c4, c5, c6, v) VALUES (DEFAULT, $1::INTEGER, $2::VARCHAR, $3::VARCHAR, $4::INTEGER, $5::VARCHAR), ($6::VARCHAR, $7::INTEGER, $8::VARCHAR, $9::VARCHAR, $10::INTEGER, $11::VARCHAR), (DEFAULT, $12::INTEGER, $13::VARCHAR, $14::VARCHAR, $15::INTEGER, $16::VARCHAR), (DEFAULT, $17::INTEGER, $18::VARCHAR, $19::VARCHAR, $20::INTEGER, $21::VARCHAR), (DEFAULT, $22::INTEGER, $23::VARCHAR, $24::VARCHAR, $25::INTEGER, $26::VARCHAR);
-- @delivery extended
COMMIT;
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
INSERT INTO t0 (v, c5, c6, c3, c4) VALUES (''::VARCHAR, 'a long shared prefix 20'::VARCHAR, 4, 20, ''::VARCHAR);
-- @delivery prepared
-- @spelling upper:c10
-- @params DOUBLE '8.5', INTEGER '0', VARCHAR '', DOUBLE '9.5', INTEGER '2', VARCHAR 'plain', DOUBLE '3.5'
INSERT INTO t8 (c10, c11, v, c12) VALUES ($1::DOUBLE PRECISION, $2::INTEGER, $3::VARCHAR, DEFAULT), ($4::DOUBLE PRECISION, $5::INTEGER, $6::VARCHAR, $7::DOUBLE PRECISION);
-- @delivery prepared
-- @spelling quote:c10 quote:c11
-- @params INTEGER '2', INTEGER '3'
-- @compare rows=bag because no ORDER BY
SELECT c10, c11, c12, v IS NULL AS v_is_null FROM t8 WHERE c11 IN ($1::INTEGER, $2::INTEGER);
-- @delivery prepared
COMMIT;
MERGE INTO t0 USING (SELECT c11 FROM t8 GROUP BY c11) AS s ON t0.c3 = s.c11 WHEN MATCHED AND t0.c4 >= 'a long shared prefix 3'::VARCHAR THEN DELETE WHEN MATCHED AND t0.c3 > 0 THEN DELETE WHEN NOT MATCHED THEN INSERT (c2, c3, c4, c5, c6, v) VALUES (NULL::VARCHAR, s.c11, 'a'::VARCHAR, ''::VARCHAR, s.c11 % 2, 'plain'::VARCHAR);
-- @delivery pipeline
-- @spelling upper:t8 upper:c10
INSERT INTO t8 (c10, v, c11) VALUES ('10.5'::DOUBLE PRECISION, NULL, DEFAULT), ('11.5'::DOUBLE PRECISION, 'plain'::VARCHAR, 1);
-- @postgres BEGIN ISOLATION LEVEL REPEATABLE READ
-- @expect ok
BEGIN;
-- @delivery extended
-- @params DOUBLE '12.5', DOUBLE '2.5', VARCHAR '', DOUBLE '13.5', INTEGER '1', DOUBLE NULL, VARCHAR '', DOUBLE '14.5', VARCHAR 'ab', DOUBLE NULL, VARCHAR NULL, DOUBLE '15.5', DOUBLE NULL, VARCHAR NULL
INSERT INTO t8 (c10, c11, c12, v) VALUES ($1::DOUBLE PRECISION, DEFAULT, $2::DOUBLE PRECISION, $3::VARCHAR), ($4::DOUBLE PRECISION, (SELECT MAX(q.c6) AS m FROM t0 AS q WHERE q.c3 = $5::INTEGER), $6::DOUBLE PRECISION, $7::VARCHAR), ($8::DOUBLE PRECISION, (SELECT MAX(q.c3) AS m FROM t0 AS q WHERE q.c4 <= $9::VARCHAR), $10::DOUBLE PRECISION, $11::VARCHAR), ($12::DOUBLE PRECISION, DEFAULT, $13::DOUBLE PRECISION, $14::VARCHAR);
-- @delivery prepared results=binary
-- @spelling quote:c10 quote:c11 quote:t8
-- @params DOUBLE '4.5'
-- @compare rows=bag because no ORDER BY
SELECT c10, c11, c12, v IS NULL AS v_is_null FROM t8 WHERE t8.c10 < $1::DOUBLE PRECISION;
-- @delivery prepared
COMMIT;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, v IS NULL AS v_is_null FROM t0;
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT c5, c6, c3, c4 FROM t0 WHERE c5 IN ('ab'::VARCHAR, 'a long shared prefix 6'::VARCHAR, ''::VARCHAR, 'a long shared prefix 7'::VARCHAR, 'a long shared prefix 4'::VARCHAR, 'a'::VARCHAR);
-- @delivery pipeline
-- @compare rows=bag because no ORDER BY
SELECT c10, c11, c12, v IS NULL AS v_is_null FROM t8;
-- @delivery prepared
-- @params DOUBLE '6.5', DOUBLE '5.5'
-- @compare rows=bag because no ORDER BY
SELECT c12 FROM t8 WHERE c10 IN ($1::DOUBLE PRECISION, $2::DOUBLE PRECISION);
