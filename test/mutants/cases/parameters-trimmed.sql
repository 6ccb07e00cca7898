-- @delivery extended
-- @params VARCHAR ' a '
SELECT $1::VARCHAR AS v;
