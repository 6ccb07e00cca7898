-- @protocol newer-protocol
SELECT 1 AS v;
