-- @delivery copy
SELECT 'a' || chr(9) AS v;
