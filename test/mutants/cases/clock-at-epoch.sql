-- goldeneye case 1
-- detected by: state
-- @volatile made
CREATE TABLE t (k INTEGER, made TIMESTAMPTZ);
INSERT INTO t VALUES (1, now());
