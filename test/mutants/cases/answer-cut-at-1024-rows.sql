SELECT i FROM range(1025) AS r(i);
