-- detected by: node-agreement
CREATE MACRO m() AS 1;
-- @fault rebuild follower
