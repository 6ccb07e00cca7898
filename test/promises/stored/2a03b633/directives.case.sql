-- goldeneye case 1
-- @via 2
-- @volatile id created_at
-- @session a
CREATE TABLE t (id UUID, created_at TIMESTAMP);
-- @may-reject
INSERT INTO t VALUES (uuid(), now());
-- @session faults
-- @fault kill leader
-- @fault drain follower
-- @fault pause majority
-- @fault isolate all
-- @fault rebuild n3
-- @fault upgrade 0
-- @fault corrupt follower
-- @fault backup leader
-- @fault corrupt follower corrupt-log
-- @fault corrupt follower truncated-log
-- @fault corrupt follower stale-log
-- @fault corrupt follower foreign-log
-- @fault corrupt follower corrupt-snapshot
-- @fault corrupt follower truncated-snapshot
-- @fault corrupt follower stale-snapshot
-- @fault corrupt follower foreign-snapshot
-- @fault kill-in-commit
-- @fault storage-outage
-- @fault recover
-- @fault use-recovered
-- @session a
SELECT count(*) FROM t;
