-- detected by: node-agreement
-- @node leader
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (0);
-- @fault kill follower
-- @fault recover
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
