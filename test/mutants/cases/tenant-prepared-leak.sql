-- subject: lab:nodes=1,tenants=2
-- detected by: tenant-isolation as tenant-state-visible
-- @session tenant2
-- @tenant 2
-- @session tenant1
-- @expect ok
PREPARE "${schema}_prepared" AS SELECT '${schema}_tenant1_prepare' AS marker;
-- @expect ok
EXECUTE "${schema}_prepared";
-- @close tenant2
-- @open tenant2
-- @session tenant2
EXECUTE "${schema}_prepared";
