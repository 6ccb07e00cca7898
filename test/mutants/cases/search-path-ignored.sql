CREATE SCHEMA o;
SET search_path = 'o';
SELECT current_schema() AS v;
