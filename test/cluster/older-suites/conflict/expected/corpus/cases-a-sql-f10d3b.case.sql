-- goldeneye case 1
-- @session a
CREATE TABLE acct (id INT PRIMARY KEY, bal INT);
INSERT INTO acct VALUES (1, 100), (2, 100);
UPDATE acct SET bal = bal - 10 WHERE id = 1;
CREATE SCHEMA s2;
CREATE TABLE s2.acct AS SELECT 1 AS id, 1 AS bal;
BEGIN;
-- @session b
UPDATE s2.acct SET bal = 5 WHERE id = 1;
-- @session a
UPDATE acct SET bal = 7 WHERE id = 1;
COMMIT;
SELECT sum(bal) AS total FROM acct;
