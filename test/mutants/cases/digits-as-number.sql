CREATE TABLE t (v VARCHAR);
-- @delivery extended declared=0
-- @params VARCHAR '007'
INSERT INTO t VALUES ($1);
SELECT v FROM t;
