SELECT 1 AS v FROM range(2);
