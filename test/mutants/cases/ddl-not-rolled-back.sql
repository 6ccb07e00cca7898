BEGIN;
CREATE TABLE "${schema}".ducklake_tag (object_id BIGINT, key VARCHAR);
ROLLBACK;
