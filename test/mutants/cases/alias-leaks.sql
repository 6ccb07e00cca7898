CREATE SCHEMA o;
USE o;
-- @session b
SELECT current_schema() AS v;
SELECT current_schema() AS v;
