-- detected by: robustness
-- @protocol invalid bind-result-format-unknown 2
SELECT 1 AS v;
