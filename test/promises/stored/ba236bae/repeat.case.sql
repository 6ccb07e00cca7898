-- goldeneye case 1
-- finding: GE-dd54ff2b   oracle: differential   kind: row-count
-- @repeat 149
-- @session a
SELECT 4 AS n, 'a' AS v FROM range(2);
SELECT 5 AS n, 'a' AS v FROM range(2);
SELECT 6 AS n, 'a' AS v FROM range(2);
SELECT 7 AS n, 'a' AS v FROM range(2);
SELECT 8 AS n, 'a' AS v FROM range(2);
SELECT 9 AS n, 'a' AS v FROM range(2);
SELECT 10 AS n, 'a' AS v FROM range(2);
SELECT 11 AS n, 'a' AS v FROM range(2);
SELECT 12 AS n, 'a' AS v FROM range(2);
SELECT 25 AS n, 'a' AS v FROM range(2);
SELECT 26 AS n, 'a' AS v FROM range(2);
SELECT 27 AS n, 'a' AS v FROM range(2);
SELECT 28 AS n, 'a' AS v FROM range(2);
SELECT 29 AS n, 'a' AS v FROM range(2);
SELECT 30 AS n, 'a' AS v FROM range(2);
