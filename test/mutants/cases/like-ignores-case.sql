SELECT 'Duck' LIKE 'duck' AS v;
