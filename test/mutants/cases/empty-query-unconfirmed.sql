-- @batch
;
-- @end
