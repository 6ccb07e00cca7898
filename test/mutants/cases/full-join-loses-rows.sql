CREATE TABLE t (a INTEGER, b INTEGER);
INSERT INTO t VALUES (1, 1), (2, 1), (2, 2), (NULL, 3);
SELECT l.a AS x, r.b AS y FROM t AS l FULL JOIN t AS r ON l.a = r.b;
