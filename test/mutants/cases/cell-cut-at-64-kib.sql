SELECT repeat('x', 65537) AS v;
