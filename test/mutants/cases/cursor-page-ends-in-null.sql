-- goldeneye case 1
CREATE TABLE t (a INTEGER, b INTEGER);
INSERT INTO t VALUES (1, 1), (2, 2), (3, 3);
BEGIN;
-- @original DECLARE c CURSOR FOR SELECT a, b FROM t
SELECT a, b FROM t LIMIT 0;
-- @original FETCH 2 FROM c
SELECT a, b FROM t LIMIT 2;
COMMIT;
