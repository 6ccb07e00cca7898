-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake};
CREATE VIEW ${db:lake}.main.summary AS SELECT 7 AS n;
COMMENT ON VIEW ${db:lake}.main.summary IS 'weekly';
DROP VIEW ${db:lake}.main.summary;
SELECT count(end_snapshot) FROM __ducklake_metadata_${db:lake}.ducklake_tag;
