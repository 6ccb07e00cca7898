-- goldeneye case 1
-- detected by: node-agreement
-- @node 2
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (0);
