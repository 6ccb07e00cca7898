SELECT 7 // 2 AS v;
