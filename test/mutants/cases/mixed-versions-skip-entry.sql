-- detected by: acknowledged-writes
-- @session s1
-- @node 0
-- @session s2
-- @node 1
-- @session s3
-- @node 2
-- @session r1
-- @node 0
-- @session r2
-- @node 1
-- @session r3
-- @node 2
-- @session home
-- @node leader
CREATE TABLE ${schema}.keyed (k BIGINT PRIMARY KEY, v INTEGER NOT NULL);
CREATE TABLE ${schema}.plain (k BIGINT, v INTEGER NOT NULL);
CREATE TABLE ${schema}.counters (k INTEGER, n INTEGER);
INSERT INTO ${schema}.counters VALUES (0, 0), (1, 0), (2, 0), (3, 0);
-- @close home
-- @client f faults {"schedule":"rolling-upgrade","before":40,"between":10}
-- @client s1 burst-writer {"number":1,"seed":1,"writes":25,"keys":true,"returning":true}
-- @client s2 burst-writer {"number":2,"seed":2,"writes":25,"keys":true,"returning":true}
-- @client s3 burst-writer {"number":3,"seed":3,"writes":25,"keys":true,"returning":true}
-- @close home
-- @client r1 burst-reader {"readers":3}
-- @client r2 burst-reader {"readers":3}
-- @client r3 burst-reader {"readers":3}
