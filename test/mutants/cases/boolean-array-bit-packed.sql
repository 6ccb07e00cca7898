-- @delivery extended results=binary
SELECT [true, true, false] AS v;
