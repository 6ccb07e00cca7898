CREATE TABLE t (k INTEGER PRIMARY KEY, n INTEGER);
-- @delivery pipeline
-- @batch
FROM no_such_table; INSERT INTO t VALUES (1, 10)
-- @end
