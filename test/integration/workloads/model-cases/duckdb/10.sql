-- goldeneye case 1
-- features: checked-writes, compound-key, copy-options, copy-out-old-syntax, default-value, drop-object, generated-query, index, insert, integrity-checks, invalid-row, key-update, literal, merge, merge-by-source, mixed-case-names, parameter, parquet-round-trip, prepare-other-types, rare-forms, rename-column, scratch-database, several-keys, type-integer, type-smallint, type-varchar, update-from, update-tuple, view
-- @session a
-- @node leader
-- @session b
-- @node follower
-- @session storage
-- @node leader
ATTACH '${dir:files}/store.duckdb' AS ${db:store} (ROW_GROUP_SIZE 2048, BLOCK_SIZE 16384);
CREATE SCHEMA ${db:store}.app;
-- @session a
-- @delivery extended
-- @spelling line-comment
USE ${db:store}.app;
-- @session b
-- @spelling line-comment
USE ${db:store}.app;
-- @session a
-- @spelling lower-keywords line-comment
-- @expect ok
CREATE TABLE t1 (c1 INTEGER DEFAULT 1, c2 INTEGER DEFAULT 3 NOT NULL, c3 SMALLINT UNIQUE);
-- @delivery prepared
-- @spelling upper:t1 upper:c1 upper:c3
-- @params INTEGER '1', INTEGER '0', SMALLINT '0', INTEGER '3', INTEGER '3', SMALLINT '1', INTEGER '1', INTEGER '0', SMALLINT '2', INTEGER '1', INTEGER '1', SMALLINT '3', INTEGER '3', INTEGER '0', SMALLINT '4'
INSERT INTO t1 (c1, c2, c3) VALUES ($1::INTEGER, $2::INTEGER, $3::SMALLINT), ($4::INTEGER, $5::INTEGER, $6::SMALLINT), ($7::INTEGER, $8::INTEGER, $9::SMALLINT), ($10::INTEGER, $11::INTEGER, $12::SMALLINT), ($13::INTEGER, $14::INTEGER, $15::SMALLINT);
CREATE TABLE t2 (c1 SMALLINT PRIMARY KEY, c2 VARCHAR NOT NULL, c3 INTEGER DEFAULT 1, c4 VARCHAR DEFAULT NULL, c5 SMALLINT, CONSTRAINT k3 UNIQUE (c4, c1), CONSTRAINT k2 UNIQUE (c3, c1, c2));
-- @session storage
-- @delivery extended
-- @spelling quote:t2 upper:c1 upper:c3 quote:c5 lower-keywords line-comment
-- @params SMALLINT '0', VARCHAR 'a', INTEGER '0', VARCHAR 'a', SMALLINT '0', SMALLINT '1', VARCHAR 'ab', INTEGER '1', VARCHAR 'ab', SMALLINT '4', SMALLINT '2', VARCHAR '', INTEGER '2', VARCHAR '', SMALLINT NULL, SMALLINT '3', VARCHAR 'a long shared prefix 3', INTEGER '3', VARCHAR 'a long shared prefix 3', SMALLINT '0', SMALLINT '4', VARCHAR 'a long shared prefix 4', INTEGER '4', VARCHAR 'a long shared prefix 4', SMALLINT NULL
INSERT INTO ${db:store}.app.t2 (c1, c2, c3, c4, c5) VALUES ($1::SMALLINT, $2::VARCHAR, $3::INTEGER, $4::VARCHAR, $5::SMALLINT), ($6::SMALLINT, $7::VARCHAR, $8::INTEGER, $9::VARCHAR, $10::SMALLINT), ($11::SMALLINT, $12::VARCHAR, $13::INTEGER, $14::VARCHAR, $15::SMALLINT), ($16::SMALLINT, $17::VARCHAR, $18::INTEGER, $19::VARCHAR, $20::SMALLINT), ($21::SMALLINT, $22::VARCHAR, $23::INTEGER, $24::VARCHAR, $25::SMALLINT);
CHECKPOINT ${db:store};
-- @session a
-- @spelling quote:t2 quote:c2 upper:c1 line-comment
CREATE INDEX i1 ON t2 (c2, c1);
-- @session b
-- @delivery pipeline
-- @spelling quote:t1 upper:c2
INSERT INTO t1 (c1, c3, c2) VALUES (2, 5, 3);
CREATE TABLE side4 (a INTEGER, b VARCHAR, c VARCHAR COLLATE NOCASE) ON COMMIT PRESERVE ROWS;
-- @delivery extended
COPY side4 FROM STDIN DELIMITER AS ';' NULL AS 'none' CSV HEADER QUOTE AS '''' ESCAPE AS '!' FORCE NOT NULL c;
a;b;c
1;none;none
2;'x;!'y';z
\.
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT a, b, c, c = 'Z' AS is_z FROM side4;
-- @spelling quote:t1 lower-keywords
-- @compare rows=bag because no ORDER BY
SELECT c1, c2, c3 FROM t1;
-- @delivery extended
PREPARE p5 AS SELECT $1 AS x, typeof($1) AS t;
-- @compare rows=ordered because ORDER BY is total
EXECUTE p5('3'::INTEGER);
-- @compare rows=ordered because ORDER BY is total
EXECUTE p5('1'::SMALLINT);
-- @compare rows=ordered because ORDER BY is total
EXECUTE p5('one');
-- @delivery copy results=binary syntax=old
-- @compare rows=bag because no ORDER BY
SELECT * FROM t1;
-- @delivery prepared
-- @spelling upper:t1 quote:c2 upper:c3 lower-keywords
UPDATE t1 SET (c1, c2) = (COALESCE(s.c2, NULL::INTEGER), t1.c2 + 2) FROM (SELECT c3, MAX(c1) AS c1, MAX(c2) AS c2 FROM t1 GROUP BY c3) AS s WHERE t1.c3 = s.c3;
-- @session storage
CHECKPOINT ${db:store};
-- @session b
-- @delivery extended
MERGE INTO t1 USING (VALUES (2, 2, '1'::SMALLINT), (NULL::INTEGER, 1, '3'::SMALLINT), (0, 2, '6'::SMALLINT), (3, 2, '5'::SMALLINT)) AS s(c1, c2, c3) ON t1.c3 = s.c3 WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT (c2, c3) VALUES (s.c2, s.c3);
-- @delivery prepared
-- @spelling quote:t2 upper:c1 upper:c2 upper:c4 upper:c5
MERGE INTO t2 USING (SELECT c3 FROM t2 GROUP BY c3) AS s ON t2.c3 = s.c3 WHEN NOT MATCHED BY TARGET THEN INSERT (c1, c2, c3, c4, c5) VALUES ('4'::SMALLINT, 'a'::VARCHAR, s.c3, NULL::VARCHAR, NULL::SMALLINT);
-- @session storage
CHECKPOINT ${db:store};
-- @session b
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT c1, c3, c5, c2 FROM t2 WHERE c3 IN (0, 6, 1, 5, 2, 3);
UPDATE t2 SET c5 = '0'::SMALLINT FROM (SELECT c4, MAX(c3) AS c3 FROM t2 GROUP BY c4) AS s WHERE t2.c4 = s.c4;
-- @session storage
CHECKPOINT ${db:store};
-- @session b
-- @delivery prepared params=binary
-- @params INTEGER '3', VARCHAR '', SMALLINT '3', SMALLINT '1', VARCHAR ''
INSERT INTO t2 (c3, c4, c5, c1, c2) VALUES ($1::INTEGER, $2::VARCHAR, $3::SMALLINT, $4::SMALLINT, $5::VARCHAR);
-- @delivery extended
-- @spelling quote:c5 line-comment
-- @compare rows=bag because no ORDER BY
SELECT c1, c2, c3, c4, c5 FROM t2;
UPDATE t2 SET c5 = CASE WHEN s.c5 = 3 THEN s.c5 ELSE NULL::SMALLINT END FROM (SELECT c5, MAX(c3) AS c3 FROM t2 GROUP BY c5) AS s WHERE t2.c1 = s.c5;
-- @delivery extended
-- @spelling quote:c5 line-comment
-- @compare rows=bag because no ORDER BY
SELECT c1, c2, c3, c4, c5 FROM t2;
-- @spelling upper:t1 lower-keywords
ALTER TABLE t1 RENAME COLUMN c3 TO c4;
-- @compare rows=bag because no ORDER BY
SELECT c1, c2, c4 FROM t1;
-- @delivery prepared
-- @spelling upper:t2 quote:c5 upper:c1 upper:c4
UPDATE t2 SET c3 = s.c2, c5 = CASE WHEN t2.c1 IS DISTINCT FROM t2.c1 THEN t2.c1 ELSE NULL::SMALLINT END FROM (SELECT c4, MAX(c1) AS c1, MAX(c2) AS c2 FROM t1 GROUP BY c4) AS s WHERE t2.c1 = s.c4;
-- @spelling quote:c5 line-comment
-- @compare rows=bag because no ORDER BY
SELECT c1, c2, c3, c4, c5 FROM t2;
-- @delivery extended
-- @spelling quote:c4 line-comment
-- @params INTEGER '4', SMALLINT '6', INTEGER '2', SMALLINT '0', INTEGER '4', SMALLINT '7', INTEGER '4', SMALLINT '8', INTEGER '1', SMALLINT '9'
INSERT INTO t1 (c2, c4) VALUES ($1::INTEGER, $2::SMALLINT), ($3::INTEGER, $4::SMALLINT), ($5::INTEGER, $6::SMALLINT), ($7::INTEGER, $8::SMALLINT), ($9::INTEGER, $10::SMALLINT);
-- @spelling upper:c4 lower-keywords line-comment
MERGE INTO t2 USING (SELECT c4, MAX(c1) AS c1, MAX(c2) AS c2 FROM t1 GROUP BY c4) AS s ON t2.c1 = s.c4 WHEN MATCHED AND s.c1 > 3 THEN DELETE WHEN MATCHED AND NOT (1 = 0 AND s.c2 BETWEEN 2 AND 0) THEN DELETE WHEN MATCHED AND s.c1 <> 4 THEN UPDATE SET c5 = t2.c1 WHEN NOT MATCHED BY SOURCE THEN DELETE;
-- @delivery pipeline
-- @spelling quote:c5 line-comment
-- @compare rows=bag because no ORDER BY
SELECT c1, c2, c3, c4, c5 FROM t2;
-- @session storage
CHECKPOINT ${db:store};
-- @session b
-- @delivery extended
INSERT INTO t1 (c1, c4, c2) VALUES (0, 11, 2);
-- @session storage
CHECKPOINT ${db:store};
-- @session b
-- @compare rows=bag because no ORDER BY
SELECT c1, c2, c4 FROM t1 WHERE c4 IS NULL;
-- @delivery prepared
-- @spelling quote:t2 upper:c5 line-comment
ALTER TABLE t2 RENAME c5 TO c6;
-- @delivery extended
-- @spelling quote:c5 lower-keywords line-comment
ALTER TABLE t2 RENAME COLUMN c5 TO c6;
-- @delivery prepared
CREATE VIEW VIEW1 AS SELECT * FROM t1 WHERE NOT (c1 NOT IN (2, 0) AND c2 IS NOT DISTINCT FROM 3);
-- @session storage
CHECKPOINT ${db:store};
-- @session b
-- @spelling line-comment
-- @compare rows=bag because no ORDER BY
SELECT * FROM VIEW1;
-- @delivery prepared
DROP VIEW view1;
-- @session storage
SELECT * FROM ${db:store}.app.t1;
SELECT * FROM ${db:store}.app.t2;
SELECT * FROM ${db:store}.app.side4;
COPY (SELECT * FROM ${db:store}.app.t1) TO '${dir:files}/copy_37_0.parquet' (FORMAT parquet, COMPRESSION uncompressed);
-- @spelling line-comment
SELECT * FROM read_parquet('${dir:files}/copy_37_0.parquet');
SELECT * FROM ${db:store}.app.t1;
SELECT * FROM ${db:store}.app.t2;
SELECT * FROM ${db:store}.app.side4;
-- @session b
-- @delivery extended results=binary
-- @compare rows=bag because no ORDER BY
SELECT c1, c2, c4 FROM t1 WHERE c1 IS NULL;
-- @delivery extended fetch=30
-- @compare rows=bag because no ORDER BY
SELECT c1, c2, c4 FROM t1;
-- @delivery pipeline results=binary
-- @compare rows=bag because no ORDER BY
SELECT c4, c2 FROM t1 WHERE c4 IN (1, 7);
-- @spelling quote:c5 line-comment
-- @compare rows=bag because no ORDER BY
SELECT c1, c2, c3, c4, c5 FROM t2;
-- @delivery prepared
-- @params SMALLINT '7', SMALLINT '0', SMALLINT '6', SMALLINT '1', SMALLINT '5', SMALLINT '3'
-- @compare rows=bag because no ORDER BY
SELECT c4, c5, c2, c3 FROM t2 WHERE c1 IN ($1::SMALLINT, $2::SMALLINT, $3::SMALLINT, $4::SMALLINT, $5::SMALLINT, $6::SMALLINT);
-- @spelling quote:c2 quote:t1 lower-keywords
-- @compare rows=ordered because ORDER BY is total
SELECT a.c2 AS x0, a.c4 AS x1, a.c4 AS x2, a.c4 AS x3, CASE WHEN a.c4 BETWEEN least('0'::SMALLINT, '-32768'::SMALLINT) AND greatest('0'::SMALLINT, '-32768'::SMALLINT) THEN a.c4 ELSE a.c4 END AS x4 FROM t1 AS a WHERE (a.c2 NOT IN ('1'::INTEGER) OR TRY_CAST(a.c2 AS DOUBLE) = TRY_CAST('1'::INTEGER AS DOUBLE) OR a.c2 IS NOT DISTINCT FROM '3'::INTEGER) ORDER BY x4 NULLS FIRST, x3 DESC NULLS FIRST, x1 DESC NULLS LAST, x2 ASC, x0 LIMIT 3;
