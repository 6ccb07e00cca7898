/** Written by scripts/drivers/record.mjs. */
export const PSYCOPG = String.raw`-- goldeneye case 1
-- @session connect
-- @driver psycopg 3.3.11 {}
-- @session lookup
-- @delivery extended params=binary
-- @params SMALLINT '1'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery extended params=binary
-- @params SMALLINT '2'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery extended params=binary
-- @params SMALLINT '3'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery extended params=binary
-- @params SMALLINT '4'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery extended params=binary
-- @params SMALLINT '5'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary messages=PSBDE
-- @params SMALLINT '6'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary
-- @params SMALLINT '7'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary
-- @params SMALLINT '8'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @session insert
-- @delivery extended params=binary bound=10110111 declared=10111111
-- @params SMALLINT '101', VARCHAR 'mallard', BIGINT '7000000007', DOUBLE '1.25', DECIMAL(4,2) '19.99', DATE '2024-02-29', TIMESTAMP '2024-02-29 12:30:00.000000', BOOLEAN 'true'
INSERT INTO duck (id, name, eggs, weight, price, born, seen, tame) VALUES ($1, $2, $3, $4, $5, $6, $7, $8);
-- @delivery extended params=binary bound=10110111 declared=10111111
-- @params SMALLINT '102', VARCHAR 'mallard', BIGINT '7000000007', DOUBLE '1.25', DECIMAL(4,2) '19.99', DATE '2024-02-29', TIMESTAMP '2024-02-29 12:30:00.000000', BOOLEAN 'true'
INSERT INTO duck (id, name, eggs, weight, price, born, seen, tame) VALUES ($1, $2, $3, $4, $5, $6, $7, $8);
-- @session transaction
BEGIN;
-- @delivery extended params=binary bound=10 declared=10
-- @params SMALLINT '103', VARCHAR 'mallard'
INSERT INTO duck (id, name) VALUES ($1, $2);
COMMIT;
BEGIN;
-- @delivery extended params=binary bound=10 declared=10
-- @params SMALLINT '104', VARCHAR 'mallard'
INSERT INTO duck (id, name) VALUES ($1, $2);
ROLLBACK;
-- @session error
BEGIN;
-- @delivery extended params=binary bound=10 declared=10
-- @params SMALLINT '105', VARCHAR 'mallard'
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @delivery extended params=binary bound=10 declared=10
-- @params SMALLINT '105', VARCHAR 'mallard'
-- @expect constraint
INSERT INTO duck (id, name) VALUES ($1, $2);
ROLLBACK;
-- @delivery extended params=binary
-- @params SMALLINT '1'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @session pages
BEGIN;
-- @delivery extended
-- @postgres DECLARE "page" CURSOR FOR SELECT id, name FROM duck ORDER BY id
-- @compare rows=none because only PostgreSQL knows it
SET VARIABLE known = true;
-- @postgres FETCH FORWARD 4 FROM "page"
-- @compare rows=none because only PostgreSQL knows it
SELECT 1;
-- @postgres FETCH FORWARD 4 FROM "page"
-- @compare rows=none because only PostgreSQL knows it
SELECT 1;
-- @postgres FETCH FORWARD 4 FROM "page"
-- @compare rows=none because only PostgreSQL knows it
SELECT 1;
-- @postgres FETCH FORWARD 4 FROM "page"
-- @compare rows=none because only PostgreSQL knows it
SELECT 1;
-- @postgres CLOSE "page"
-- @compare rows=none because only PostgreSQL knows it
SET VARIABLE known = true;
COMMIT;
-- @session copy
COPY duck (id, name) FROM STDIN;
106	mallard
107	\N
\.
-- @delivery copy
SELECT id, name FROM duck ORDER BY id;
-- @session cancel
-- @delivery simple cancel=50
-- @expect interrupt
WITH RECURSIVE r(n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM r WHERE n < 40000000) SELECT count(*) AS c FROM r;
SELECT 1 AS one;
`
