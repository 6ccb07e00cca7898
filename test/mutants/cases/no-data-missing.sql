-- @delivery extended
CREATE TABLE t (i INTEGER);
