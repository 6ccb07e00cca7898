FROM no_such_table;
SELECT 'x'::INTEGER;
