SELECT i, lag(n IGNORE NULLS) OVER (ORDER BY i) AS v FROM (VALUES (1, 7), (2, NULL), (3, 9)) AS r(i, n);
