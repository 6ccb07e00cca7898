-- @delivery extended params=binary
-- @params BIGINT '1'
SELECT $1::BIGINT AS v;
