-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake};
CREATE TABLE ${db:lake}.main.items (id INTEGER);
SET ducklake_default_data_inlining_row_limit = 0;
INSERT INTO ${db:lake}.main.items VALUES (1);
SELECT count(*) FROM ducklake_list_files('${db:lake}', 'items');
