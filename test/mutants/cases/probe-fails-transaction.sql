BEGIN;
SELECT 1 AS v FROM "${schema}".ducklake_metadata;
SELECT 1 AS v;
COMMIT;
