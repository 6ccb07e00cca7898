CREATE TABLE t (k INTEGER);
-- @delivery simple abandon
-- @data "1\n"
COPY t FROM STDIN;
