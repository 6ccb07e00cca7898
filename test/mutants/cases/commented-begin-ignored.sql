-- @batch
/* a comment */ BEGIN
-- @end
COMMIT;
