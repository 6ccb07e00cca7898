-- detected by: node-agreement
-- @node leader
ATTACH ':memory:' AS ${db:d1};
ATTACH ':memory:' AS ${db:d2};
ATTACH ':memory:' AS ${db:d3};
