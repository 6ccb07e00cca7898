-- goldeneye case 1
-- @session a
CREATE TABLE t (d DOUBLE, v VARCHAR, n INTEGER);
INSERT INTO t VALUES ('nan', 'a', 1), ('inf', '', 2), (1.5, 'b', 3);
SELECT d, v FROM t;
SELECT * FROM missing;
BEGIN;
UPDATE t SET n = n + 1 WHERE n = 3;
COMMIT;
