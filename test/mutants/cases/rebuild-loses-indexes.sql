-- detected by: node-agreement
CREATE TABLE t (n INTEGER);
CREATE INDEX i ON t (n);
-- @fault rebuild follower
