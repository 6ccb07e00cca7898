CREATE TABLE t (k INTEGER PRIMARY KEY, v VARCHAR);
-- @data "1\té€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€é€\n"
COPY t FROM STDIN;
