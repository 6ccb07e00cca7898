-- detected by: robustness as hang
-- @protocol invalid bind-too-few-parameters
SELECT 1 AS v;
