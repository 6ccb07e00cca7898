-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake};
BEGIN;
CREATE VIEW ${db:lake}.main.draft AS SELECT 7 AS n;
COMMENT ON VIEW ${db:lake}.main.draft IS 'weekly';
ALTER VIEW ${db:lake}.main.draft RENAME TO summary;
COMMIT;
SELECT comment FROM duckdb_views() WHERE view_name = 'summary';
