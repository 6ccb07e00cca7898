-- detected by: node-agreement as node-stopped
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (0);
ALTER TABLE t ADD COLUMN a INTEGER;
