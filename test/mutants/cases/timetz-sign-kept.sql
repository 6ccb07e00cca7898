-- @delivery extended results=binary
SELECT TIMETZ '04:05:06+02' AS v;
