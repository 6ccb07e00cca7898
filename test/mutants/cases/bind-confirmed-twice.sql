-- @delivery extended
SELECT 1 AS v;
