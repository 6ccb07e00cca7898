-- subject: lab:nodes=1,tenants=2
-- detected by: tenant-isolation as tenant-state-visible
-- @session tenant2
-- @tenant 2
-- @session tenant1
-- @expect ok
CREATE TABLE accounts (marker VARCHAR);
-- @expect ok
INSERT INTO accounts VALUES ('${schema}_tenant1_rows');
-- @expect ok
SELECT marker FROM accounts;
-- @session tenant2
-- @expect ok
CREATE TABLE accounts (marker VARCHAR);
-- @expect ok
INSERT INTO accounts VALUES ('${schema}_tenant2_rows');
-- @expect ok
SELECT marker FROM accounts;
-- @session tenant1
SELECT marker FROM accounts;
