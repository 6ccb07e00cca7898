-- goldeneye case 1
-- @repeat 10
-- @fault kill follower
-- @fault use-recovered
CREATE TABLE t (n INTEGER);
INSERT INTO t VALUES (1);
SELECT n FROM t;
