SELECT i FROM range(65536) AS r(i);
