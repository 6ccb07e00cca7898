CREATE TABLE t (a INTEGER, b INTEGER);
INSERT INTO t VALUES (1, 1), (2, 1), (2, 2), (NULL, 3);
SELECT b, any_value(a) AS v FROM t WHERE b > 1 GROUP BY b;
