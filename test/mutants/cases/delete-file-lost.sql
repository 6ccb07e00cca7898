CREATE TABLE "${schema}".ducklake_delete_file (delete_file_id BIGINT PRIMARY KEY);
BEGIN;
INSERT INTO "${schema}".ducklake_delete_file VALUES (1);
COMMIT;
