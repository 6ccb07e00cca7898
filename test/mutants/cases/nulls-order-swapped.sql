CREATE TABLE t (a INTEGER, b INTEGER);
INSERT INTO t VALUES (1, 1), (2, 1), (2, 2), (NULL, 3);
-- @compare rows=ordered because ORDER BY is total
SELECT a FROM t ORDER BY a;
