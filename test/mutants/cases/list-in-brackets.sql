SELECT [3, 4] AS v;
