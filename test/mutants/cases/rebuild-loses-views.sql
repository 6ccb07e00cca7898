-- detected by: node-agreement
CREATE VIEW v AS SELECT 1 AS n;
-- @fault rebuild follower
