CREATE TABLE t (k INTEGER PRIMARY KEY, n INTEGER);
INSERT INTO t VALUES (1, 10), (2, 20);
-- @delivery prepared
SELECT * FROM t;
ALTER TABLE t ADD d DATE;
-- @delivery prepared
SELECT * FROM t;
