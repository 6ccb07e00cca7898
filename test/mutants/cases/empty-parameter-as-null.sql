-- @delivery extended
-- @params VARCHAR ''
SELECT $1::VARCHAR AS v;
