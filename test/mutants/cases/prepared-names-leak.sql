-- @session a
-- @delivery prepared
SELECT 'a' AS v;
-- @session b
-- @delivery prepared
SELECT 'b' AS v;
-- @session a
-- @delivery prepared
SELECT 'a' AS v;
