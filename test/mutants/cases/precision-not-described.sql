-- @same q
SELECT 9.25::DECIMAL(6,2) AS v;
-- @delivery extended
-- @same q
SELECT 9.25::DECIMAL(6,2) AS v;
