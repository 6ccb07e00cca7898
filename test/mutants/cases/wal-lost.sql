-- @session storage
ATTACH '${dir:files}/a.duckdb' AS ${db:f};
CREATE TABLE ${db:f}.t AS SELECT 1 AS n;
BEGIN;
COPY (SELECT coalesce(first(content), ''::BLOB) FROM read_blob('${dir:files}/a.duckdb')) TO '${dir:files}/b.duckdb' (FORMAT blob);
COPY (SELECT coalesce(first(content), ''::BLOB) FROM read_blob('${dir:files}/a.duckdb.wal')) TO '${dir:files}/b.duckdb.wal' (FORMAT blob);
COMMIT;
DETACH ${db:f};
ATTACH '${dir:files}/b.duckdb' AS ${db:f};
SELECT * FROM ${db:f}.t;
