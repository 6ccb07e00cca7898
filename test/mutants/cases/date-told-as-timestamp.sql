-- @delivery extended
SELECT DATE '2031-02-03' AS v;
