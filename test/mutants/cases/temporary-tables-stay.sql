CREATE TEMP TABLE t (n INTEGER);
-- @close a
-- @open a
SELECT n FROM temp.t;
