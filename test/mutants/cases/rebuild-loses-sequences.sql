-- detected by: node-agreement
CREATE SEQUENCE s;
-- @fault rebuild follower
