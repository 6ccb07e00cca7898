-- detected by: client-errors as unexpected-error
-- @session home
-- @node leader
CREATE TABLE ${schema}.keyed (k BIGINT PRIMARY KEY, v INTEGER NOT NULL);
CREATE TABLE ${schema}.plain (k BIGINT, v INTEGER NOT NULL);
CREATE TABLE ${schema}.counters (k INTEGER, n INTEGER);
INSERT INTO ${schema}.counters VALUES (0, 0), (1, 0), (2, 0), (3, 0);
-- @close home
-- @client clock storm-clock {"sessions":6}
-- @client s1 burst-writer {"number":1,"seed":1,"writes":25,"keys":true,"returning":true}
-- @client s2 burst-writer {"number":2,"seed":2,"writes":25,"keys":true,"returning":true}
-- @client s3 burst-writer {"number":3,"seed":3,"writes":25,"keys":true,"returning":true}
-- @client s4 burst-writer {"number":4,"seed":4,"writes":25,"keys":true,"returning":true}
-- @client s5 burst-writer {"number":5,"seed":5,"writes":25,"keys":true,"returning":true}
-- @client s6 burst-writer {"number":6,"seed":6,"writes":25,"keys":true,"returning":true}
-- @close home
-- @client r burst-reader {"readers":1}
