-- goldeneye case 1
-- @session a
CREATE TABLE t (id INTEGER PRIMARY KEY, r DOUBLE, seen TIMESTAMPTZ, d DOUBLE, v VARCHAR);
INSERT INTO t VALUES (1, random(), now(), 'nan', 'a'), (2, random(), now(), 'inf', ''), (3, random(), now(), 1.5, 'b');
SELECT d, v FROM t;
BEGIN;
SELECT id FROM t LIMIT 1;
UPDATE t SET v = 'c' WHERE id = 3;
COMMIT;
SELECT * FROM missing;
