-- goldeneye case 1
-- @volatile *
-- @session a
CREATE TABLE t AS SELECT random() AS r;
