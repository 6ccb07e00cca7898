-- goldeneye case 1
-- @repeat 10
-- @node 1
-- @fault kill leader
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (1);
SELECT n FROM t;
