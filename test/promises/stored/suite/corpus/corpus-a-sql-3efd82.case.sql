-- goldeneye case 1
-- @session a
CREATE TABLE t (k INTEGER PRIMARY KEY, d DOUBLE, v VARCHAR, day DATE);
INSERT INTO t VALUES (1, 'nan', 'a', '2024-02-29'), (2, 'inf', '', NULL), (3, 1.5, 'b', NULL);
SELECT * FROM t ORDER BY k;
BEGIN;
INSERT INTO t (k) VALUES (1);
ROLLBACK;
UPDATE t SET d = d + 1 WHERE k = 3;
SELECT d FROM t ORDER BY k DESC;
