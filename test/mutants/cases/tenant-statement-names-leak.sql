-- subject: lab:nodes=1,tenants=2
-- detected by: tenant-isolation as tenant-state-visible
-- @session tenant2
-- @tenant 2
-- @session tenant1
-- @delivery prepared
-- @expect ok
SELECT '${schema}_tenant1_statement' AS marker;
-- @session tenant2
-- @delivery prepared
-- @expect ok
SELECT '${schema}_tenant2_statement' AS marker;
-- @session tenant1
-- @delivery prepared
-- @expect ok
SELECT '${schema}_tenant1_statement' AS marker;
