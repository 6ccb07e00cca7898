-- @delivery extended
-- @params INTEGER '1'
SELECT $1::INTEGER AS v;
