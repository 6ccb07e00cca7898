CREATE TABLE "${schema}".ducklake_tag (object_id BIGINT, key VARCHAR);
INSERT INTO "${schema}".ducklake_tag VALUES (9, 'k');
SELECT object_id FROM "${schema}".ducklake_tag WHERE object_id < '10';
