-- goldeneye case 1
-- @session a
CREATE TABLE t (r DOUBLE, d DOUBLE, v VARCHAR, n INTEGER);
INSERT INTO t (r, d, v, n) VALUES (random(), 'nan', 'a', 1), (random(), 'inf', '', 2), (random(), 1.5, 'b', 3);
SELECT d, v FROM t;
SELECT * FROM missing;
UPDATE t SET n = n + 1 WHERE n = 3;
SELECT n FROM t;
DROP TABLE t;
