-- detected by: node-agreement
CREATE VIEW v AS SELECT 1 AS n;
COMMENT ON VIEW v IS 'one';
-- @fault rebuild follower
