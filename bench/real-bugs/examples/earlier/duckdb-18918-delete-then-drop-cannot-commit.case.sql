-- goldeneye case 1
CREATE TABLE drafts AS SELECT i AS id FROM range(3) r(i);
BEGIN;
DELETE FROM drafts;
DROP TABLE drafts;
COMMIT;
