-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake} (DATA_INLINING_ROW_LIMIT 0);
CREATE TABLE ${db:lake}.main.items AS SELECT i AS id FROM range(3) r(i);
BEGIN;
DELETE FROM ${db:lake}.main.items WHERE id IN (2, 3);
INSERT INTO ${db:lake}.main.items VALUES (2), (3);
-- @session b
INSERT INTO ${db:lake}.main.items SELECT 3 EXCEPT SELECT id FROM ${db:lake}.main.items;
-- @session a
COMMIT;
SELECT count(*) FROM ${db:lake}.main.items WHERE id = 3;
