-- goldeneye case 1
-- @repeat 149
-- detected by: differential as row-count
SELECT 7 AS v;
SELECT 7 AS v;
SELECT 7 AS v;
SELECT 7 AS v;
SELECT 7 AS v;
