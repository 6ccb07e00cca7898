-- goldeneye case 1
-- finding: GE-c0984d68   oracle: isolation   kind: state
-- @repeat 3
-- known: https://example.org/rollback-ignored
-- reason: the mutants snapshot-per-statement and rollback-ignored
-- applies: profile=lab
-- match: oracle=isolation kind=state skeleton="" types="" shows="a transaction reads a value again and finds another one"
-- @session home
-- @session clock
-- @session s1
-- @session s2
-- @session s3
-- @session s4
-- @session s5
-- @session s6
-- @session r
-- @session home
CREATE TABLE ${schema}.lists (k INTEGER PRIMARY KEY, v VARCHAR);
CREATE TABLE ${schema}.registers (k INTEGER PRIMARY KEY, v INTEGER);
CREATE TABLE ${schema}.accounts (k INTEGER PRIMARY KEY, v INTEGER, balance INTEGER);
INSERT INTO ${schema}.lists VALUES (0, '0'), (1, '0'), (2, '0'), (3, '0');
INSERT INTO ${schema}.registers VALUES (0, 0), (1, 0), (2, 0), (3, 0);
INSERT INTO ${schema}.accounts VALUES (0, 0, 100), (1, 0, 100), (2, 0, 100), (3, 0, 100);
-- @close home
-- @client clock storm-clock {"sessions":6}
-- @client s1 transactions-writer {"seed":1,"transactions":12,"keys":4,"lists":4,"serializable":false}
-- @client s2 transactions-writer {"seed":2,"transactions":12,"keys":4,"lists":4,"serializable":false}
-- @client s3 transactions-writer {"seed":3,"transactions":12,"keys":4,"lists":4,"serializable":false}
-- @client s4 transactions-writer {"seed":4,"transactions":12,"keys":4,"lists":4,"serializable":false}
-- @client s5 transactions-writer {"seed":5,"transactions":12,"keys":4,"lists":4,"serializable":false}
-- @client s6 transactions-writer {"seed":6,"transactions":12,"keys":4,"lists":4,"serializable":false}
-- @close home
-- @client r transactions-reader {"writers":0,"keys":4,"lists":4,"serializable":false}
