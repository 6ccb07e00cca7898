-- @protocol close-portal
SELECT 1 AS v;
