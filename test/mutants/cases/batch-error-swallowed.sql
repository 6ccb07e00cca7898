-- @batch
SET TimeZone = 'UTC'; FROM no_such_table
-- @end
