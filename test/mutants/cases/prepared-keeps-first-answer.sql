CREATE TABLE t (k INTEGER PRIMARY KEY, n INTEGER);
INSERT INTO t VALUES (1, 10), (2, 20);
-- @delivery prepared
SELECT k FROM t;
DELETE FROM t;
-- @delivery prepared
SELECT k FROM t;
