CREATE SCHEMA o;
USE o;
SELECT current_schema() AS v;
