BEGIN;
FROM no_such_table;
COMMIT;
