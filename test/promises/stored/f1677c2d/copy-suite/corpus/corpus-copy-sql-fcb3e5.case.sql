-- goldeneye case 1
-- @session a
CREATE TABLE t (k INTEGER, v VARCHAR);
INSERT INTO t VALUES (1, '');
-- @delivery copy
SELECT k FROM t;
SELECT k, v FROM t;
COPY t FROM STDIN;
2	b
\.
SELECT k FROM t;
