-- goldeneye case 1
-- features: add-column, checked-writes, comment, commit, concurrent-writers, create-table-as, ddl-beside-snapshot, default-value, delete, expression, foreign-key, index, index-lookup, insert, insert-by-name, insert-select, integrity-checks, key-update, literal, long-expression, long-value, long-values, merge, merge-by-source, merge-shorthand, on-conflict-nothing, on-conflict-update, parameter, read-elsewhere, subquery, type-bigint, type-bit, type-boolean, type-date, type-decimal, type-enum, type-float, type-geometry, type-hugeint, type-integer, type-list, type-nested-list, type-timestamptz, type-uuid, type-varchar, type-variant, unique-index, update-from, update-tuple, write-beside-snapshot
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session c
-- @session a
-- @expect ok
CREATE TABLE t0 (c2 DATE DEFAULT '0001-01-01'::DATE NOT NULL, c3 INTEGER DEFAULT (abs(abs(2))) NOT NULL, c4 BIGINT DEFAULT -1 PRIMARY KEY, c5 DECIMAL(18,2) DEFAULT 8.1, c6 BOOLEAN DEFAULT false, c7 INTEGER[] DEFAULT '[NULL]'::INTEGER[], c8 FLOAT, c9 BOOLEAN DEFAULT false NOT NULL, c10 FLOAT, w VARCHAR);
INSERT INTO t0 (c2, c3, c4, c5, c6, c7, c8, c9, c10, w) VALUES ('-infinity'::DATE, 10000, 0, 6.5, NULL, '[]'::INTEGER[], '0'::FLOAT, false, NULL, 'now()'::VARCHAR), ('5881580-07-10'::DATE, 2, 1, NULL, NULL, '[]'::INTEGER[], NULL, true, NULL, NULL), ('2061-04-07'::DATE, 10000, 2, NULL, true, '[1, NULL, -2147483648]'::INTEGER[], '9'::FLOAT, false, NULL, ''::VARCHAR), ('1922-09-05'::DATE, -1, 10000, -0.01, true, '[]'::INTEGER[], NULL, true, NULL, ''::VARCHAR), ('5881580-07-10'::DATE, -1, -1, NULL, false, '[3, 2, 1]'::INTEGER[], '-2'::FLOAT, false, '10'::FLOAT, 'now()'::VARCHAR);
CREATE UNIQUE INDEX i11 ON t0 (c2 DESC);
CREATE TABLE t12 (c14 BIGINT DEFAULT ((((('1'::BIGINT + '0'::BIGINT) % 7) + '-1'::BIGINT) % 7)) REFERENCES t0 (c4) ON UPDATE NO ACTION, c15 INTEGER DEFAULT 2 NOT NULL PRIMARY KEY, c16 VARIANT DEFAULT ''::VARIANT NOT NULL, c17 HUGEINT DEFAULT 8 NOT NULL, c18 ENUM('sad','ok')[], c19 TIMESTAMP WITH TIME ZONE, c20 INTEGER DEFAULT 2, c21 BIT DEFAULT '011011110100111100'::BIT NOT NULL, c22 UUID DEFAULT 'ffffffff-ffff-ffff-ffff-ffffffffffff'::UUID, c23 VARCHAR[2][] DEFAULT '[[''{}'', ''[]'']]'::VARCHAR[2][] NOT NULL, w VARCHAR);
-- @delivery extended
INSERT INTO t12 (c14, c15, c16, c17, c18, c19, c20, c21, c22, c23, w) VALUES (-1, 0, ''::VARIANT, '170141183460469231731687303715884105727'::HUGEINT, NULL, '1997-08-27 02:36:32.948823+00'::TIMESTAMP WITH TIME ZONE, 1, '1110101110101111'::BIT, '36e54c70-ed3e-ccf3-e2b4-b5fc3e0392b7'::UUID, '[[''a'', NULL], NULL]'::VARCHAR[2][], 'random()'::VARCHAR), (10000, 1, '[1, 2]'::VARIANT, 0, '[]'::ENUM('sad','ok')[], '2017-02-05 02:11:28.745617+00'::TIMESTAMP WITH TIME ZONE, 2, '00000000'::BIT, 'ffffffff-ffff-ffff-ffff-ffffffffffff'::UUID, '[[''a'', NULL], NULL]'::VARCHAR[2][], 'random()'::VARCHAR), (NULL, 2, '42'::VARIANT, '-170141183460469231731687303715884105728'::HUGEINT, '[sad, NULL, ok]'::ENUM('sad','ok')[], '-infinity'::TIMESTAMP WITH TIME ZONE, -1, '1111111111011000'::BIT, NULL, '[[''{}'', ''[]'']]'::VARCHAR[2][], 'now()'::VARCHAR), (0, 10000, '42'::VARIANT, 2, '[]'::ENUM('sad','ok')[], '2030-12-16 08:34:40.381700+00'::TIMESTAMP WITH TIME ZONE, 10000, '110001011110011111'::BIT, '00000000-0000-0000-0000-000000000000'::UUID, '[[''a'', NULL], NULL]'::VARCHAR[2][], ''::VARCHAR), (1, -1, '42'::VARIANT, 3, '[sad, NULL, ok]'::ENUM('sad','ok')[], '1883-11-18 12:00:00+00'::TIMESTAMP WITH TIME ZONE, 2, '0110100'::BIT, 'ffffffff-ffff-ffff-ffff-ffffffffffff'::UUID, '[[''{}'', ''[]'']]'::VARCHAR[2][], NULL);
-- @delivery prepared
CREATE INDEX i24 ON t12 (c22, ((3 - c15)));
-- @session c
CREATE INDEX i25 ON t12 (c15 DESC);
-- @session a
-- @delivery prepared
MERGE INTO t12 USING (VALUES ('2'::BIGINT, 1, ''::VARIANT, '5'::HUGEINT, '[sad, NULL, ok]'::ENUM('sad','ok')[], 'infinity'::TIMESTAMP WITH TIME ZONE, NULL::INTEGER, '01101111010011'::BIT, '53527f13-933f-47d4-70be-6c08ed004c26'::UUID, '[[''{}'', ''[]'']]'::VARCHAR[2][], NULL::VARCHAR), ('1'::BIGINT, (-1), '42'::VARIANT, '2'::HUGEINT, '[]'::ENUM('sad','ok')[], '2023-10-13 21:47:20.778754+00'::TIMESTAMP WITH TIME ZONE, (-1), '0010101100'::BIT, NULL::UUID, '[[''{}'', ''[]'']]'::VARCHAR[2][], 'random()'::VARCHAR)) AS s(c14, c15, c16, c17, c18, c19, c20, c21, c22, c23, w) ON t12.c15 = s.c15 WHEN MATCHED AND t12.c15 = '0'::INTEGER THEN UPDATE WHEN NOT MATCHED BY TARGET AND s.c20 < '2'::INTEGER THEN INSERT WHEN NOT MATCHED BY TARGET THEN INSERT *;
-- @delivery prepared
-- @expect ok
BEGIN;
-- @delivery prepared
SELECT count(*) AS row_count FROM t0;
-- @delivery prepared params=binary
-- @params INTEGER '1'
UPDATE t12 SET c15 = CAST(s.c20 > s.c20 AS INTEGER), c14 = s.c14, w = 'now()'::VARCHAR FROM t12 AS s WHERE t12.c15 = s.c15 AND EXISTS (SELECT q.c4 FROM t0 AS q WHERE q.c3 = $1::INTEGER AND q.c4 < s.c14);
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c17, c15, c18 FROM t12 WHERE c22 = '7fffffff-ffff-ffff-ffff-ffffffffffff'::UUID;
-- @session c
ALTER TABLE t0 ADD COLUMN c26 GEOMETRY;
-- @session a
-- @delivery prepared results=binary fetch=2
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, substr(w, 1, 20) || ' ' || md5(w) AS w_digest FROM t0;
-- @session c
-- @delivery prepared params=binary
-- @params FLOAT '-2', VARCHAR 'now()', BIGINT '0'
MERGE INTO t0 USING t0 AS s ON t0.c4 = s.c4 WHEN MATCHED AND s.c26 IS NULL THEN DO NOTHING WHEN MATCHED THEN UPDATE SET c7 = '[]'::INTEGER[], c2 = s.c2, c10 = $1::FLOAT, w = $2::VARCHAR WHEN NOT MATCHED BY SOURCE AND CASE t0.c4 WHEN '0'::BIGINT THEN '0'::BIGINT ELSE '2'::BIGINT END <= $3::BIGINT THEN DELETE;
-- @session a
-- @delivery prepared
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, substr(w, 1, 20) || ' ' || md5(w) AS w_digest FROM t0;
-- @delivery extended
-- @params BIGINT '1', INTEGER '5', VARCHAR '42', HUGEINT '0', VARCHAR '[]', INTEGER '1', VARCHAR '1110011111', UUID '80000000-0000-0000-0000-000000000000', VARCHAR '[[''{}'', ''[]'']]', VARCHAR 'now()', BIGINT '-1', INTEGER '6', VARCHAR '', HUGEINT '4', VARCHAR '[sad, NULL, ok]', TIMESTAMP WITH TIME ZONE '1883-11-18 12:00:00+00', INTEGER NULL, VARCHAR '110001001', UUID '80000000-0000-0000-0000-000000000000', VARCHAR '[[''a'', NULL], NULL]', VARCHAR NULL, BIGINT '10000', INTEGER '7', VARCHAR 'null', HUGEINT '0', VARCHAR '[]', INTEGER '10000', VARCHAR '11011000011010001', UUID '80000000-0000-0000-0000-000000000000', VARCHAR '[[''a'', NULL], NULL]', VARCHAR NULL
INSERT INTO t12 (c14, c15, c16, c17, c18, c19, c20, c21, c22, c23, w) VALUES ($1::BIGINT, $2::INTEGER, $3::VARCHAR::VARIANT, $4::HUGEINT, $5::VARCHAR::ENUM('sad','ok')[], DEFAULT, $6::INTEGER, $7::VARCHAR::BIT, $8::UUID, $9::VARCHAR::VARCHAR[2][], $10::VARCHAR), ($11::BIGINT, $12::INTEGER, $13::VARCHAR::VARIANT, $14::HUGEINT, $15::VARCHAR::ENUM('sad','ok')[], $16::TIMESTAMP WITH TIME ZONE, $17::INTEGER, $18::VARCHAR::BIT, $19::UUID, $20::VARCHAR::VARCHAR[2][], $21::VARCHAR), ($22::BIGINT, $23::INTEGER, $24::VARCHAR::VARIANT, $25::HUGEINT, $26::VARCHAR::ENUM('sad','ok')[], DEFAULT, $27::INTEGER, $28::VARCHAR::BIT, $29::UUID, $30::VARCHAR::VARCHAR[2][], $31::VARCHAR);
-- @session c
INSERT INTO t0 (c3, c10, c4, c7, c9, c5, c26, c2) VALUES ((- 10000), NULL, '7'::BIGINT, '[1, NULL, -2147483648]'::INTEGER[], 'true'::BOOLEAN, NULL, DEFAULT, '1976-12-23'::DATE), ((SELECT MIN(q.c20) AS m FROM t12 AS q WHERE q.c15 <> '1'::INTEGER), '-2'::FLOAT, '1'::BIGINT, '[3, 2, 1]'::INTEGER[], 'true'::BOOLEAN, '-0.01'::DECIMAL(18,2), DEFAULT, 'infinity'::DATE), ((0 // 2), '9'::FLOAT, '-1'::BIGINT, '[3, 2, 1]'::INTEGER[], 'true'::BOOLEAN, '-0.01'::DECIMAL(18,2), DEFAULT, '2047-05-08'::DATE) ON CONFLICT (c4) DO UPDATE SET w = 'random()'::VARCHAR WHERE true;
-- @session a
INSERT INTO t0 (c2, c3, c4, c5, c6, c7, c8, c9, c10, w) VALUES ('1970-01-01'::DATE, 10000, 5, -0.01, NULL, NULL, 'nan'::FLOAT, true, '9'::FLOAT, CAST(repeat('é€', 13108) AS VARCHAR));
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, substr(w, 1, 20) || ' ' || md5(w) AS w_digest FROM t0;
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, substr(w, 1, 20) || ' ' || md5(w) AS w_digest FROM t0 WHERE t0.c4 IN (SELECT q.c4 FROM t0 AS q WHERE q.c4 > '-1'::BIGINT);
COMMIT;
-- @session b
MERGE INTO t12 USING (VALUES ('0'::BIGINT, 2, 'null'::VARIANT, '9'::HUGEINT, '[sad, NULL, ok]'::ENUM('sad','ok')[], '2084-12-10 14:46:34.186576+00'::TIMESTAMP WITH TIME ZONE, 1, '0011'::BIT, '31b1c530-283d-6c79-3e69-baf31108d999'::UUID, '[[''a'', NULL], NULL]'::VARCHAR[2][], ''::VARCHAR), (NULL::BIGINT, 10000, '[1, 2]'::VARIANT, '8'::HUGEINT, '[]'::ENUM('sad','ok')[], '2085-07-25 23:27:51.061490+00'::TIMESTAMP WITH TIME ZONE, 2, '0'::BIT, 'd9ec5c6d-5f1d-d5b8-2581-0d6ac28fd231'::UUID, '[[''a'', NULL], NULL]'::VARCHAR[2][], ''::VARCHAR), ('-1'::BIGINT, 1, 'null'::VARIANT, '8'::HUGEINT, NULL::ENUM('sad','ok')[], '2085-05-28 18:15:18.391851+00'::TIMESTAMP WITH TIME ZONE, 10000, '011'::BIT, '9c062c07-37b0-a479-fa22-be322f0288cf'::UUID, '[[''{}'', ''[]'']]'::VARCHAR[2][], 'random()'::VARCHAR)) AS s(c14, c15, c16, c17, c18, c19, c20, c21, c22, c23, w) USING (c15) WHEN NOT MATCHED AND s.c14 > ANY (SELECT q.c4 FROM t0 AS q WHERE q.c3 = s.c20) THEN INSERT;
-- @session c
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, substr(w, 1, 20) || ' ' || md5(w) AS w_digest, c26 FROM t0 WHERE c4 = '6'::BIGINT;
-- @delivery extended
MERGE INTO t0 USING (VALUES ('2000-02-29'::DATE, 0, '1'::BIGINT, '-2.9'::DECIMAL(18,2), 'false'::BOOLEAN, NULL::INTEGER[], '0'::FLOAT, 'false'::BOOLEAN, '10'::FLOAT, ''::VARCHAR, 'POINT (1 2)'::GEOMETRY), ('1959-04-03'::DATE, 0, '2'::BIGINT, '0.01'::DECIMAL(18,2), 'false'::BOOLEAN, NULL::INTEGER[], NULL::FLOAT, 'false'::BOOLEAN, '10'::FLOAT, NULL::VARCHAR, 'POINT (1 2)'::GEOMETRY), ('2043-02-27'::DATE, (-1), '10000'::BIGINT, '0.01'::DECIMAL(18,2), 'false'::BOOLEAN, '[]'::INTEGER[], '0'::FLOAT, 'true'::BOOLEAN, 'nan'::FLOAT, 'random()'::VARCHAR, 'LINESTRING (0 0, 1.5 -1)'::GEOMETRY)) AS s(c2, c3, c4, c5, c6, c7, c8, c9, c10, w, c26) ON t0.c4 IS NOT DISTINCT FROM s.c4 WHEN MATCHED THEN UPDATE SET c6 = 'true'::BOOLEAN, c3 = s.c3 WHEN NOT MATCHED BY SOURCE AND (t0.c4 NOT BETWEEN '-1'::BIGINT AND t0.c4 AND t0.c3 > '-1'::INTEGER) THEN UPDATE SET (c3, w, c2, c6, c26, c9) = (t0.c3, 'now()'::VARCHAR, t0.c2, t0.c6, t0.c26, t0.c6);
-- @delivery prepared
INSERT INTO t0 BY NAME SELECT COALESCE(s.c8, NULL::FLOAT) AS c10, (SELECT MIN(q.c15) AS m FROM t12 AS q WHERE q.c21 = '00000000'::BIT) AS c3, COALESCE(s.c10, '9'::FLOAT) AS c8, s.c7 AS c7, s.c9 AS c9, 'now()'::VARCHAR AS w, s.c26 AS c26, s.c4 AS c4, s.c5 AS c5, s.c2 AS c2, s.c6 AS c6 FROM t0 AS s WHERE s.c4 IS NOT NULL AND s.c6 IS NOT NULL ORDER BY s.c4 ON CONFLICT DO NOTHING;
-- @delivery prepared results=binary fetch=7
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, substr(w, 1, 20) || ' ' || md5(w) AS w_digest, c26 FROM t0;
-- @session a
-- @delivery prepared
-- @params INTEGER '2', BIGINT '1', INTEGER '10000', INTEGER '1', BIGINT '2', BIGINT '-1', BIGINT '-1', INTEGER '2'
MERGE INTO t12 USING (SELECT c3, MAX(c4) AS c4 FROM t0 GROUP BY c3) AS s ON t12.c15 = s.c3 AND t12.c15 >= $1::INTEGER WHEN MATCHED AND s.c4 BETWEEN $2::BIGINT AND t12.c14 THEN DELETE WHEN MATCHED AND t12.c15 <= $3::INTEGER THEN UPDATE SET c20 = s.c3, c16 = DEFAULT WHEN MATCHED AND (t12.c21 IN ('1'::BIT, '1'::BIT) AND s.c3 = $4::INTEGER) THEN UPDATE SET c20 = CASE WHEN (s.c4 < $5::BIGINT OR s.c4 IS NULL) THEN s.c3 ELSE 0 END, w = NULL::VARCHAR WHEN NOT MATCHED AND (s.c4 > $6::BIGINT AND s.c4 BETWEEN $7::BIGINT AND s.c4) THEN INSERT (c14, c17, c16, c19, c15, c23, c21, c22) VALUES (DEFAULT, '2'::HUGEINT, '42'::VARIANT, NULL::TIMESTAMP WITH TIME ZONE, s.c3, '[[''a'', NULL], NULL]'::VARCHAR[2][], '100111'::BIT, NULL::UUID) WHEN NOT MATCHED AND ((s.c3 + CAST(s.c3 > s.c3 AS INTEGER)) % 7) > $8::INTEGER THEN DO NOTHING WHEN NOT MATCHED BY SOURCE THEN UPDATE SET c19 = t12.c19;
-- @compare rows=bag because no ORDER BY
SELECT c16, c15, c21, c22, substr(w, 1, 20) || ' ' || md5(w) AS w_digest, c23, c14, c20, c18 FROM t12 WHERE c15 IN ('6'::INTEGER, '1'::INTEGER, '-1'::INTEGER, '0'::INTEGER, '7'::INTEGER);
-- @session c
-- @delivery extended
-- @params INTEGER '1'
INSERT INTO t0 (c7, c4, c9, c3, c8, c6, c2, c5) SELECT s.c7 AS c7, s.c4 AS c4, s.c9 AS c9, (SELECT MAX(q.c3) AS m FROM t0 AS q WHERE q.c3 IS NOT DISTINCT FROM $1::INTEGER) AS c3, greatest(s.c8, '9'::FLOAT) AS c8, s.c9 AS c6, s.c2 AS c2, s.c5 AS c5 FROM t0 AS s;
-- @session b
DELETE FROM t0 WHERE c2 NOT BETWEEN '1969-12-31'::DATE AND '5881580-07-10'::DATE;
-- @session c
-- @delivery pipeline
INSERT INTO t12 (c15, c21, c16, c18, c17, c22, c23) VALUES ('30'::INTEGER, '100110001'::BIT, DEFAULT, '[sad, NULL, ok]'::ENUM('sad','ok')[], '5'::HUGEINT, '7fffffff-ffff-ffff-ffff-ffffffffffff'::UUID, '[[''{}'', ''[]'']]'::VARCHAR[2][]), ('29'::INTEGER, '1'::BIT, ''::VARIANT, '[sad, NULL, ok]'::ENUM('sad','ok')[], '4'::HUGEINT, '90abe5df-b4ae-705d-522d-83b2ac055ed0'::UUID, '[[''{}'', ''[]'']]'::VARCHAR[2][]), ('30'::INTEGER, '0110'::BIT, DEFAULT, '[sad, NULL, ok]'::ENUM('sad','ok')[], '-170141183460469231731687303715884105728'::HUGEINT, '00000000-0000-0000-0000-000000000000'::UUID, '[[''{}'', ''[]'']]'::VARCHAR[2][]), ('29'::INTEGER, '10011011101'::BIT, DEFAULT, '[]'::ENUM('sad','ok')[], '0'::HUGEINT, 'ffffffff-ffff-ffff-ffff-ffffffffffff'::UUID, '[[''{}'', ''[]'']]'::VARCHAR[2][]) ON CONFLICT (c15) DO NOTHING;
-- @compare rows=bag because no ORDER BY
SELECT c14, c15, c16, c17, c18, c19, c20, c21, c22, c23, substr(w, 1, 20) || ' ' || md5(w) AS w_digest FROM t12;
-- @delivery pipeline results=binary
-- @compare rows=bag because no ORDER BY
SELECT c14, c15, c16, c17, c18, c19, c20, c21, c22, c23, substr(w, 1, 20) || ' ' || md5(w) AS w_digest FROM t12;
-- @session a
-- @expect ok
BEGIN;
-- @delivery prepared fetch=30
SELECT count(*) AS row_count FROM t0;
-- @session c
-- @delivery extended
COMMENT ON COLUMN t0.c3 IS 'a note';
-- @session a
-- @delivery prepared results=binary fetch=7
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, substr(w, 1, 20) || ' ' || md5(w) AS w_digest, c26 FROM t0 WHERE c4 <= '2'::BIGINT;
-- @session b
-- @delivery extended
-- @params DATE '1970-01-01', INTEGER '-1', BIGINT '6', DECIMAL(18,2) '-0.01', BOOLEAN 'true', FLOAT '0', BOOLEAN 'false', FLOAT '-2', VARCHAR 'random()', VARCHAR 'POLYGON ((0 0, 0 1, 1 1, 0 0))', DATE '1977-09-07', INTEGER '0', BIGINT '7', DECIMAL(18,2) '-7.6', BOOLEAN 'true', FLOAT 'nan', BOOLEAN 'true', FLOAT '9', VARCHAR 'random()', DATE '9999-12-31', INTEGER '2', BIGINT '8', DECIMAL(18,2) '0.01', BOOLEAN 'false', FLOAT NULL, BOOLEAN 'true', FLOAT '10', VARCHAR 'now()', VARCHAR 'POINT EMPTY'
INSERT INTO t0 (c2, c3, c4, c5, c6, c7, c8, c9, c10, w, c26) VALUES ($1::DATE, $2::INTEGER, $3::BIGINT, $4::DECIMAL(18,2), $5::BOOLEAN, DEFAULT, $6::FLOAT, $7::BOOLEAN, $8::FLOAT, $9::VARCHAR, $10::VARCHAR::GEOMETRY), ($11::DATE, $12::INTEGER, $13::BIGINT, $14::DECIMAL(18,2), $15::BOOLEAN, DEFAULT, $16::FLOAT, $17::BOOLEAN, $18::FLOAT, $19::VARCHAR, DEFAULT), ($20::DATE, $21::INTEGER, $22::BIGINT, $23::DECIMAL(18,2), $24::BOOLEAN, DEFAULT, $25::FLOAT, $26::BOOLEAN, $27::FLOAT, $28::VARCHAR, $29::VARCHAR::GEOMETRY);
-- @session c
-- @delivery pipeline
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, substr(w, 1, 20) || ' ' || md5(w) AS w_digest, c26 FROM t0;
-- @delivery pipeline
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @delivery extended
-- @params VARCHAR '0044-03-15 (BC)', INTEGER '1', BIGINT '2', DECIMAL(18,2) '6.1', BOOLEAN 'true', FLOAT '0', BOOLEAN 'true', FLOAT '0', VARCHAR 'now()', VARCHAR 'POINT EMPTY', DATE '9999-12-31', INTEGER '10000', BIGINT '0', DECIMAL(18,2) '-5.6', BOOLEAN NULL, BOOLEAN 'true', FLOAT '9', VARCHAR NULL, VARCHAR NULL, DATE '9999-12-31', INTEGER '0', BIGINT '1', DECIMAL(18,2) '9999999999999999.99', BOOLEAN 'true', VARCHAR '[3, 2, 1]', BOOLEAN 'false', FLOAT NULL, VARCHAR NULL, VARCHAR 'LINESTRING (0 0, 1.5 -1)'
INSERT INTO t0 (c2, c3, c4, c5, c6, c7, c8, c9, c10, w, c26) VALUES ($1::VARCHAR::DATE, $2::INTEGER, $3::BIGINT, $4::DECIMAL(18,2), $5::BOOLEAN, DEFAULT, $6::FLOAT, $7::BOOLEAN, $8::FLOAT, $9::VARCHAR, $10::VARCHAR::GEOMETRY), ($11::DATE, $12::INTEGER, $13::BIGINT, $14::DECIMAL(18,2), $15::BOOLEAN, DEFAULT, DEFAULT, $16::BOOLEAN, $17::FLOAT, $18::VARCHAR, $19::VARCHAR::GEOMETRY), ($20::DATE, $21::INTEGER, $22::BIGINT, $23::DECIMAL(18,2), $24::BOOLEAN, $25::VARCHAR::INTEGER[], CASE '0'::FLOAT WHEN '-2'::FLOAT THEN NULL::FLOAT ELSE '0'::FLOAT END, $26::BOOLEAN, $27::FLOAT, $28::VARCHAR, $29::VARCHAR::GEOMETRY) ON CONFLICT DO NOTHING;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, substr(w, 1, 20) || ' ' || md5(w) AS w_digest, c26 FROM t0;
-- @delivery extended
COMMIT;
-- @delivery extended
-- @params VARCHAR '0044-03-15 (BC)', INTEGER '10000', BIGINT '-1', DECIMAL(18,2) '9999999999999999.99', BOOLEAN 'false', VARCHAR '[3, 2, 1]', FLOAT '10', BOOLEAN 'true', VARCHAR '', VARCHAR 'LINESTRING (0 0, 1.5 -1)', DATE '2020-09-20', INTEGER '0', BIGINT '1', DECIMAL(18,2) '1.4', VARCHAR '[]', FLOAT NULL, BOOLEAN 'true', VARCHAR 'random()', VARCHAR 'POLYGON ((0 0, 0 1, 1 1, 0 0))', DATE '1956-10-14', INTEGER '2', BIGINT '2', DECIMAL(18,2) '9999999999999999.99', VARCHAR '[NULL]', FLOAT '-2', BOOLEAN 'false', FLOAT '-2', VARCHAR 'now()', VARCHAR 'POINT EMPTY', DATE '2097-08-19', INTEGER '-1', BIGINT '0', DECIMAL(18,2) NULL, BOOLEAN 'false', VARCHAR '[NULL]', FLOAT NULL, BOOLEAN 'false', VARCHAR 'random()', VARCHAR 'MULTIPOINT (1 2, 3 4)', DATE '1940-09-03', INTEGER '0', BIGINT '1', DECIMAL(18,2) '4.1', BOOLEAN 'true', VARCHAR '[3, 2, 1]', FLOAT '9', BOOLEAN 'true', FLOAT '0', VARCHAR '', VARCHAR 'POINT EMPTY', FLOAT '-2', FLOAT '10'
INSERT INTO t0 (c2, c3, c4, c5, c6, c7, c8, c9, c10, w, c26) VALUES ($1::VARCHAR::DATE, $2::INTEGER, $3::BIGINT, $4::DECIMAL(18,2), $5::BOOLEAN, $6::VARCHAR::INTEGER[], $7::FLOAT, $8::BOOLEAN, DEFAULT, $9::VARCHAR, $10::VARCHAR::GEOMETRY), ($11::DATE, $12::INTEGER, $13::BIGINT, $14::DECIMAL(18,2), DEFAULT, $15::VARCHAR::INTEGER[], $16::FLOAT, $17::BOOLEAN, DEFAULT, $18::VARCHAR, $19::VARCHAR::GEOMETRY), ($20::DATE, $21::INTEGER, $22::BIGINT, $23::DECIMAL(18,2), DEFAULT, $24::VARCHAR::INTEGER[], $25::FLOAT, $26::BOOLEAN, $27::FLOAT, $28::VARCHAR, $29::VARCHAR::GEOMETRY), ($30::DATE, $31::INTEGER, $32::BIGINT, $33::DECIMAL(18,2), $34::BOOLEAN, $35::VARCHAR::INTEGER[], $36::FLOAT, $37::BOOLEAN, (['-2'::FLOAT, 'nan'::FLOAT][2]), $38::VARCHAR, $39::VARCHAR::GEOMETRY), ($40::DATE, $41::INTEGER, $42::BIGINT, $43::DECIMAL(18,2), $44::BOOLEAN, $45::VARCHAR::INTEGER[], $46::FLOAT, $47::BOOLEAN, $48::FLOAT, $49::VARCHAR, $50::VARCHAR::GEOMETRY) ON CONFLICT (c4) DO UPDATE SET c3 = CASE WHEN excluded.c9 <> 'true'::BOOLEAN THEN excluded.c3 ELSE 1 END, c7 = excluded.c7 WHERE t0.c10 BETWEEN $51::FLOAT AND $52::FLOAT;
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, substr(w, 1, 20) || ' ' || md5(w) AS w_digest, c26 FROM t0;
-- @session b
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @delivery prepared params=binary
-- @params BIGINT '-1', BIGINT '2'
INSERT INTO t12 (c14, c15, c16, c17, c18, c19, c20, c21, c22, c23, w) SELECT least(TRY_CAST(CAST(s.c14 AS VARCHAR) AS INTEGER), s.c14) AS c14, s.c15 AS c15, s.c16 AS c16, s.c17 AS c17, s.c18 AS c18, s.c19 AS c19, s.c20 + 1 AS c20, s.c21 AS c21, s.c22 AS c22, s.c23 AS c23, ''::VARCHAR AS w FROM (VALUES ('2'::BIGINT, 7, ''::VARIANT, '170141183460469231731687303715884105727'::HUGEINT, '[sad, NULL, ok]'::ENUM('sad','ok')[], '1996-08-02 12:53:59.886147+00'::TIMESTAMP WITH TIME ZONE, NULL::INTEGER, '01011000110100'::BIT, '80000000-0000-0000-0000-000000000000'::UUID, '[[''{}'', ''[]'']]'::VARCHAR[2][], 'random()'::VARCHAR), ('1'::BIGINT, (-1), '42'::VARIANT, '1'::HUGEINT, '[sad, NULL, ok]'::ENUM('sad','ok')[], '1953-06-06 06:09:24.839042+00'::TIMESTAMP WITH TIME ZONE, NULL::INTEGER, '1'::BIT, '4a1eb8c2-4a29-23f0-1b0e-74f58203b780'::UUID, '[[''{}'', ''[]'']]'::VARCHAR[2][], ''::VARCHAR)) AS s(c14, c15, c16, c17, c18, c19, c20, c21, c22, c23, w) WHERE s.c15 IS NOT NULL AND s.c14 BETWEEN $1::BIGINT AND $2::BIGINT ORDER BY s.c15 ON CONFLICT DO UPDATE SET c20 = excluded.c20, c16 = excluded.c16, w = 'random()'::VARCHAR WHERE excluded.c22 IS NOT DISTINCT FROM t12.c22;
-- @delivery pipeline results=binary
-- @compare rows=bag because no ORDER BY
SELECT c14, c15, c16, c17, c18, c19, c20, c21, c22, c23, substr(w, 1, 20) || ' ' || md5(w) AS w_digest FROM t12;
COMMIT;
-- @session c
-- @delivery prepared
ALTER TABLE t0 ADD COLUMN c27 VARCHAR DEFAULT 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx'::VARCHAR;
-- @delivery prepared results=binary
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, substr(w, 1, 20) || ' ' || md5(w) AS w_digest, c26, c27 FROM t0;
CREATE TABLE t28 (c30, c31, c32, c33, c34, c35, c36, c37, c38, w, c39, c40) AS SELECT c2, CAST((c3 & 3) AS INTEGER), c4, c5, c6, c7, c8, c9, c10, w, c26, c27 FROM t0 WHERE (c27 IS NULL AND c2 > '1996-08-04'::DATE);
-- @session b
-- @delivery extended
-- @expect ok
BEGIN;
SELECT count(*) AS row_count FROM t0;
-- @session c
INSERT INTO t28 (c30, c31, c32, c33, c34, c35, c36, c37, c38, w, c39, c40) VALUES (DEFAULT, 0, 2, NULL, false, NULL, '10'::FLOAT, true, 'nan'::FLOAT, NULL, 'MULTIPOINT (1 2, 3 4)'::GEOMETRY, 'é'::VARCHAR), (NULL, 2, NULL, NULL, true, '[]'::INTEGER[], '-2'::FLOAT, true, '-2'::FLOAT, NULL, DEFAULT, NULL);
-- @session a
COMMIT;
-- @session b
COMMIT;
-- @delivery pipeline
-- @compare rows=bag because no ORDER BY
SELECT c2, c3, c4, c5, c6, c7, c8, c9, c10, substr(w, 1, 20) || ' ' || md5(w) AS w_digest, c26, c27 FROM t0;
-- @delivery prepared results=binary
-- @params BIGINT '6'
-- @compare rows=bag because no ORDER BY
SELECT substr(w, 1, 20) || ' ' || md5(w) AS w_digest, c2, c8, c9, c10, c26 FROM t0 WHERE c4 <= $1::BIGINT;
-- @delivery extended
-- @compare rows=bag because no ORDER BY
SELECT c14, c15, c16, c17, c18, c19, c20, c21, c22, c23, substr(w, 1, 20) || ' ' || md5(w) AS w_digest FROM t12;
-- @delivery extended fetch=30
-- @params INTEGER '6', INTEGER '2'
-- @compare rows=bag because no ORDER BY
SELECT c15, c21, c22, substr(w, 1, 20) || ' ' || md5(w) AS w_digest, c17, c20 FROM t12 WHERE c15 IN ($1::INTEGER, $2::INTEGER);
-- @delivery prepared fetch=30
-- @compare rows=bag because no ORDER BY
SELECT c30, c31, c32, c33, c34, c35, c36, c37, c38, substr(w, 1, 20) || ' ' || md5(w) AS w_digest, c39, c40 FROM t28;
