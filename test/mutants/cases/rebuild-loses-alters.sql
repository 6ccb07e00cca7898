-- detected by: node-agreement
CREATE TABLE t (n INTEGER);
ALTER TABLE t ADD d DATE;
-- @fault rebuild follower
