SELECT 'é' AS v;
