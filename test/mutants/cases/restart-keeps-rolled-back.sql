-- detected by: node-agreement
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (0);
BEGIN;
UPDATE t SET n = n + 1;
ROLLBACK;
-- @fault kill follower
