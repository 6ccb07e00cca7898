-- @delivery extended messages=PDHBE
SELECT 1 AS v;
