BEGIN;
-- @delivery extended
SELECT 'x'::INTEGER;
ROLLBACK;
