CREATE TABLE t (k INTEGER PRIMARY KEY, n INTEGER);
-- @compare rows=none because plans differ
EXPLAIN INSERT INTO t VALUES (1, 10);
