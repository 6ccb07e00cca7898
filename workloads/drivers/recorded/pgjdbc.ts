/** Written by scripts/drivers/record.mjs. */
export const PGJDBC = String.raw`-- goldeneye case 1
-- @session connect
-- @driver pgjdbc 42.7.15 {"client_encoding":"UTF8","DateStyle":"ISO","TimeZone":"UTC"}
-- @postgres SET application_name = 'PostgreSQL JDBC Driver'
-- @compare rows=none because only PostgreSQL knows it
SET VARIABLE known = true;
-- @session lookup
-- @delivery extended params=binary
-- @params INTEGER '1'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery extended params=binary
-- @params INTEGER '2'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery extended params=binary
-- @params INTEGER '3'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery extended params=binary
-- @params INTEGER '4'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary
-- @params INTEGER '5'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary messages=BE formats=10111110
-- @params INTEGER '6'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary messages=BE formats=10111110
-- @params INTEGER '7'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary messages=BE formats=10111110
-- @params INTEGER '8'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @session insert
-- @delivery extended params=binary bound=10111000
-- @params INTEGER '101', VARCHAR 'mallard', BIGINT '7000000007', DOUBLE '1.25', DECIMAL(4,2) '19.99', DATE '2024-02-29', TIMESTAMP '2024-02-29 12:30:00.000000', BOOLEAN 'TRUE'
INSERT INTO duck (id, name, eggs, weight, price, born, seen, tame) VALUES ($1, $2, $3, $4, $5, $6, $7, $8);
-- @delivery extended params=binary bound=10111000
-- @params INTEGER '102', VARCHAR 'mallard', BIGINT '7000000007', DOUBLE '1.25', DECIMAL(4,2) '19.99', DATE '2024-02-29', TIMESTAMP '2024-02-29 12:30:00.000000', BOOLEAN 'TRUE'
INSERT INTO duck (id, name, eggs, weight, price, born, seen, tame) VALUES ($1, $2, $3, $4, $5, $6, $7, $8);
-- @session transaction
BEGIN;
-- @delivery extended params=binary bound=10
-- @params INTEGER '103', VARCHAR 'mallard'
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @delivery prepared messages=PBE
COMMIT;
BEGIN;
-- @delivery extended params=binary bound=10
-- @params INTEGER '104', VARCHAR 'mallard'
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @delivery prepared messages=PBE
ROLLBACK;
-- @session error
BEGIN;
-- @delivery extended params=binary bound=10
-- @params INTEGER '105', VARCHAR 'mallard'
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @delivery extended params=binary bound=10
-- @params INTEGER '105', VARCHAR 'mallard'
-- @expect constraint
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @delivery prepared messages=PBE
ROLLBACK;
BEGIN;
-- @delivery extended params=binary
-- @params INTEGER '1'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared messages=PBE
COMMIT;
-- @session pages
BEGIN;
-- @delivery extended fetch=4
SELECT id, name FROM duck ORDER BY id;
-- @delivery prepared messages=PBE
COMMIT;
-- @session copy
COPY duck (id, name) FROM STDIN;
106	mallard
107	\N
\.
-- @delivery copy
SELECT id, name FROM duck ORDER BY id;
-- @session cancel
-- @delivery extended cancel=50
-- @expect interrupt
WITH RECURSIVE r(n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM r WHERE n < 40000000) SELECT count(*) AS c FROM r;
-- @delivery extended
SELECT 1 AS one;
`
