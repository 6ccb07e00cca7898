-- detected by: node-agreement
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (0);
-- @fault kill follower
