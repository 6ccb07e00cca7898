-- @delivery extended
SELECT 7 AS v;
