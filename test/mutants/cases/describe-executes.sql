CREATE TABLE t (n INTEGER);
-- @delivery extended
INSERT INTO t VALUES (1) RETURNING n;
