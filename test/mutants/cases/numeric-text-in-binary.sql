-- @delivery extended results=binary
SELECT 1.5::DECIMAL(4,1) AS v;
