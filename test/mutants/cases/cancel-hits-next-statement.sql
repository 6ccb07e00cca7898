-- goldeneye case 1
-- @repeat 30
SELECT 1 AS v;
-- @cancel a
SELECT 2 AS v;
