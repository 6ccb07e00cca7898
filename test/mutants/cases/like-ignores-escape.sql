SELECT 'a%' LIKE 'a!%' ESCAPE '!' AS v;
