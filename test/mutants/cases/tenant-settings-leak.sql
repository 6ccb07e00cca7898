-- subject: lab:nodes=1,tenants=2
-- detected by: tenant-isolation as tenant-state-visible
-- @session tenant2
-- @tenant 2
-- @session tenant1
-- @expect ok
SET VARIABLE goldeneye_marker = '${schema}_tenant1_variable';
-- @expect ok
SELECT getvariable('goldeneye_marker')::VARCHAR AS marker;
-- @close tenant2
-- @open tenant2
-- @session tenant2
SELECT getvariable('goldeneye_marker')::VARCHAR AS marker;
