CREATE TABLE t (v VARCHAR);
-- @delivery extended declared=0
-- @params VARCHAR 'a'
INSERT INTO t VALUES ($1);
-- @delivery extended declared=0
-- @params VARCHAR 'b'
INSERT INTO no_such_table VALUES ($1);
