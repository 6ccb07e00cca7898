-- @delivery pipeline
-- @batch
SELECT 1 AS v; SELECT 2 AS v
-- @end
