-- goldeneye case 1
-- detected by: node-agreement as node-stopped
-- @node leader
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (0);
ALTER TABLE t ADD COLUMN a INTEGER;
