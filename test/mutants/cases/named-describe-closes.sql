-- @delivery prepared messages=PDSBE
SELECT 1 AS v;
