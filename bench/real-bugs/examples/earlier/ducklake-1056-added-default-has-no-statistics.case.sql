-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake};
CREATE TABLE ${db:lake}.main.items (id INTEGER);
BEGIN;
INSERT INTO ${db:lake}.main.items VALUES (1);
ALTER TABLE ${db:lake}.main.items ADD COLUMN stock INTEGER DEFAULT 5;
COMMIT;
SELECT min_value, max_value FROM __ducklake_metadata_${db:lake}.ducklake_table_column_stats WHERE column_id = 2;
