-- @protocol backend-key
SELECT 1 AS v;
