SELECT 1 AS "Duck";
