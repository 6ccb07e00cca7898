-- goldeneye case 1
-- detected by: state
-- @volatile r
CREATE TABLE t (k INTEGER, r DOUBLE);
INSERT INTO t VALUES (1, random()), (2, random());
