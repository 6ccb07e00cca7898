-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake};
CREATE TABLE ${db:lake}.main.items (id INTEGER);
SELECT estimated_size FROM duckdb_tables() WHERE table_name = 'items';
