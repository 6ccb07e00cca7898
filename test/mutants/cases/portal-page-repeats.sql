-- @delivery extended fetch=2
SELECT i FROM range(5) AS r(i);
