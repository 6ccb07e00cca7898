-- @protocol login-settings
SELECT 1 AS v;
