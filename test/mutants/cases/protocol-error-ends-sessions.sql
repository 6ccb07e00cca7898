-- detected by: robustness
SELECT 1 AS v;
-- @protocol invalid bind-too-few-parameters
SELECT 2 AS v;
