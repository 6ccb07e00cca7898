SET VARIABLE x = 7;
SELECT getvariable('x')::INTEGER AS v;
