-- @delivery copy
SELECT 1 AS v;
