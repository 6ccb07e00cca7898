-- goldeneye case 1
-- finding: GE-35f109f2   oracle: tenant-isolation   kind: tenant-leak
-- known: https://example.org/tenant-rows-leak
-- reason: the mutant tenant-rows-leak
-- applies: profile=lab
-- match: oracle=tenant-isolation kind=tenant-leak skeleton=any shows="tenant-state-visible rows"
-- answers: db908309de97
-- @session tenant2
-- @tenant 2
-- @session tenant1
-- @expect ok
CREATE TABLE accounts (marker VARCHAR);
-- @session tenant2
-- @expect ok
CREATE TABLE accounts (marker VARCHAR);
-- @expect ok
INSERT INTO accounts VALUES ('${schema}_tenant2_rows');
-- @expect ok
SELECT marker FROM accounts;
-- @session tenant1
SELECT marker FROM accounts;
