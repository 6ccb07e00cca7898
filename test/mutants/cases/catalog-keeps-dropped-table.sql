-- detected by: introspection
-- @session a
-- @node leader
-- @driver SQLAlchemy 2.1.10 {}
CREATE TABLE pond (k INTEGER NOT NULL, v VARCHAR);
-- @delivery extended declared=0000
-- @params VARCHAR 'r', VARCHAR 'p', VARCHAR 't', VARCHAR '${schema}'
-- @postgres "SELECT pg_catalog.pg_class.relname \nFROM pg_catalog.pg_class JOIN pg_catalog.pg_namespace ON pg_catalog.pg_namespace.oid = pg_catalog.pg_class.relnamespace \nWHERE pg_catalog.pg_class.relkind = ANY (ARRAY[$1::VARCHAR, $2::VARCHAR]) AND pg_catalog.pg_class.relpersistence != $3::VARCHAR AND pg_catalog.pg_namespace.nspname = $4::VARCHAR"
-- @compare rows=none because the oracle introspection checks it
-- @batch
-- catalog query tables of SQLAlchemy get_table_names
SELECT 0, 'stand-in', $1, $2, $3, $4
-- @end
;
DROP TABLE pond;
-- @delivery extended declared=0000
-- @params VARCHAR 'r', VARCHAR 'p', VARCHAR 't', VARCHAR '${schema}'
-- @postgres "SELECT pg_catalog.pg_class.relname \nFROM pg_catalog.pg_class JOIN pg_catalog.pg_namespace ON pg_catalog.pg_namespace.oid = pg_catalog.pg_class.relnamespace \nWHERE pg_catalog.pg_class.relkind = ANY (ARRAY[$1::VARCHAR, $2::VARCHAR]) AND pg_catalog.pg_class.relpersistence != $3::VARCHAR AND pg_catalog.pg_namespace.nspname = $4::VARCHAR"
-- @compare rows=none because the oracle introspection checks it
-- @batch
-- catalog query tables of SQLAlchemy get_table_names
SELECT 0, 'stand-in', $1, $2, $3, $4
-- @end
;
