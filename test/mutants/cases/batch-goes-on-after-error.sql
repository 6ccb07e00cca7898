CREATE TABLE t (k INTEGER PRIMARY KEY, n INTEGER);
-- @batch
FROM no_such_table; INSERT INTO t VALUES (1, 10)
-- @end
