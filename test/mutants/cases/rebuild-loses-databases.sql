-- detected by: node-agreement
ATTACH ':memory:' AS ${db:other};
-- @fault rebuild follower
