-- subject: lab:nodes=1,tenants=2
-- detected by: tenant-isolation as tenant-state-visible
-- @session tenant2
-- @tenant 2
-- @session tenant1
-- @expect ok
CREATE TEMP TABLE "${schema}_temp" AS SELECT '${schema}_tenant1_temp' AS marker;
-- @expect ok
SELECT marker FROM temp."${schema}_temp";
-- @close tenant2
-- @open tenant2
-- @session tenant2
SELECT marker FROM temp."${schema}_temp";
