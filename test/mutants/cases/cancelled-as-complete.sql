-- goldeneye case 1
-- @repeat 5
-- @delivery simple cancel=50
WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < 20000) SELECT count(*) AS c FROM r;
