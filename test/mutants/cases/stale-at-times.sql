-- goldeneye case 1
-- @repeat 149
-- detected by: differential as value
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (0);
UPDATE t SET n = n + 1;
SELECT n FROM t;
UPDATE t SET n = n + 1;
SELECT n FROM t;
UPDATE t SET n = n + 1;
SELECT n FROM t;
UPDATE t SET n = n + 1;
SELECT n FROM t;
UPDATE t SET n = n + 1;
SELECT n FROM t;
