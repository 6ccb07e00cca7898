-- goldeneye case 1
-- @repeat 10
-- @node 2
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (1);
SELECT n FROM t;
