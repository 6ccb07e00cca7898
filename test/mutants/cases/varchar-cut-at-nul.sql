SELECT 'a' || chr(0) || 'b' AS v;
