CREATE TABLE "${schema}".ducklake_tag (object_id BIGINT, key VARCHAR);
BEGIN;
INSERT INTO "${schema}".ducklake_tag VALUES (1, 'k');
COMMIT;
