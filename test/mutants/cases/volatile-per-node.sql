-- goldeneye case 1
-- detected by: node-agreement
-- @volatile v
CREATE TABLE t (n INTEGER, v UUID);
INSERT INTO t VALUES (1, uuid());
