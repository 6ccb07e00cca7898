-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake};
CREATE TABLE ${db:lake}.main.items (id INTEGER);
INSERT INTO ${db:lake}.main.items VALUES (2), (1), (3);
BEGIN;
ALTER TABLE ${db:lake}.main.items SET SORTED BY (id);
CALL ducklake_flush_inlined_data('${db:lake}');
COMMIT;
SELECT id FROM ${db:lake}.main.items ORDER BY file_row_number LIMIT 1;
