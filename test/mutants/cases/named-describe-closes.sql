-- @delivery prepared
SELECT 1 AS v;
