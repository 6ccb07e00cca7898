SELECT repeat('x', 1048577) AS v;
