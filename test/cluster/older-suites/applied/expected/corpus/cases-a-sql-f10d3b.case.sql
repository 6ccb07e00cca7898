-- goldeneye case 1
-- @session a
CREATE TABLE acct (id INT PRIMARY KEY, bal INT);
INSERT INTO acct VALUES (1, 100), (2, 100);
UPDATE acct SET bal = bal - 10 WHERE id = 1;
SELECT sum(bal) AS total FROM acct;
