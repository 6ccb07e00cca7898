SET integer_division = true;
SELECT 7 / 2;
