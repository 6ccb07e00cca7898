-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake} (DATA_INLINING_ROW_LIMIT 0);
CREATE TABLE ${db:lake}.main.items AS SELECT i AS id FROM range(5) r(i);
DELETE FROM ${db:lake}.main.items WHERE id = 0;
BEGIN;
DELETE FROM ${db:lake}.main.items WHERE id = 3;
SELECT id FROM ${db:lake}.main.items ORDER BY id;
COMMIT;
