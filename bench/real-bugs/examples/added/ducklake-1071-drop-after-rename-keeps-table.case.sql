-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake};
CREATE TABLE ${db:lake}.main.drafts AS SELECT 1 AS id;
BEGIN;
ALTER TABLE ${db:lake}.main.drafts RENAME TO trash;
DROP TABLE ${db:lake}.main.trash;
COMMIT;
CREATE TABLE ${db:lake}.main.drafts AS SELECT 2 AS id;
SELECT id FROM ${db:lake}.main.drafts;
