-- detected by: node-agreement
-- @node 2
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (0);
-- @fault kill leader
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
UPDATE t SET n = n + 1;
