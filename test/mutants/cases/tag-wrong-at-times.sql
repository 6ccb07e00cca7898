-- goldeneye case 1
-- @repeat 149
-- detected by: differential as tag
SELECT 7 AS v;
SELECT 7 AS v;
SELECT 7 AS v;
SELECT 7 AS v;
SELECT 7 AS v;
