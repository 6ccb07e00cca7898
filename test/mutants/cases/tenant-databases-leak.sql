-- subject: lab:nodes=1,tenants=2
-- detected by: tenant-isolation as tenant-state-visible
-- @session tenant2
-- @tenant 2
-- @session tenant1
-- @expect ok
ATTACH ':memory:' AS ${db:tenant1_databases};
-- @expect ok
SELECT database_name FROM duckdb_databases() WHERE database_name LIKE '${schema}_tenant%';
-- @session tenant2
SELECT database_name FROM duckdb_databases() WHERE database_name LIKE '${schema}_tenant%';
