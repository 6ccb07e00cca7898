-- @protocol error-severity
SELECT 1 AS v;
