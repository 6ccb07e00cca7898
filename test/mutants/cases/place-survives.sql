-- detected by: session-isolation
-- @session home
CREATE TABLE ${schema}.home (i INTEGER);
-- @close home
-- @client clock_s storm-clock {"sessions":3,"timeMs":60000}
-- @client s1 storm-session {"number":1,"cycles":4}
-- @client s2 storm-session {"number":2,"cycles":4}
-- @client s3 storm-session {"number":3,"cycles":4}
