-- goldeneye case 1
-- features: begin-in-other-words, cancel, copy, error, pages, temporary-tables, tokio-postgres, transaction
-- @session a
-- @node leader
-- @driver tokio-postgres 0.7.19 {"client_encoding":"UTF8"}
-- @expect ok
CREATE TABLE duck (id INTEGER PRIMARY KEY, name VARCHAR, "space " BIGINT, "Two Words" DOUBLE PRECISION, price DECIMAL(18, 2), "select" DATE, "имя" TIMESTAMP, tame BOOLEAN);
-- @expect ok
INSERT INTO duck VALUES (1, 'duck 1', 7000000007, 1.25, 19.99, '2024-02-29', '2024-02-29 12:30:00', true), (2, 'duck 2', 7000000007, 1.25, 19.99, '2024-02-29', '2024-02-29 12:30:00', true), (3, 'duck 3', NULL, NULL, NULL, NULL, NULL, NULL), (4, 'duck 4', 7000000007, 1.25, 19.99, '2024-02-29', '2024-02-29 12:30:00', true), (5, 'duck 5', 7000000007, 1.25, 19.99, '2024-02-29', '2024-02-29 12:30:00', true), (6, 'duck 6', NULL, NULL, NULL, NULL, NULL, NULL), (7, 'duck 7', 7000000007, 1.25, 19.99, '2024-02-29', '2024-02-29 12:30:00', true), (8, 'duck 8', 7000000007, 1.25, 19.99, '2024-02-29', '2024-02-29 12:30:00', true), (9, 'duck 9', NULL, NULL, NULL, NULL, NULL, NULL);
-- @expect ok
START TRANSACTION;
-- @delivery prepared results=binary params=binary messages=PDSBE declared=00
-- @params INTEGER '105', VARCHAR '{1,2}'
-- @expect ok
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @delivery prepared results=binary params=binary messages=PDSBE declared=00
-- @params INTEGER '105', VARCHAR 'O''Hara'
-- @expect constraint
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @expect ok
ROLLBACK;
-- @delivery prepared results=binary params=binary messages=PDSBE declared=0
-- @params INTEGER '1'
-- @expect ok
SELECT id, name, "space ", "Two Words", "select", tame FROM duck WHERE id = $1;
-- @expect ok
CREATE TEMPORARY TABLE basket_2 AS SELECT 1 AS client;
-- @expect ok
SELECT client FROM basket_2;
-- @close a
-- @open a
-- @expect ok
CREATE TEMPORARY TABLE basket_2 AS SELECT 2 AS client;
-- @delivery pipeline
-- @expect ok
SELECT client FROM basket_2;
-- @close a
-- @open a
-- @expect ok
START TRANSACTION;
-- @delivery prepared results=binary params=binary messages=PDSBE declared=00
-- @params INTEGER '303', VARCHAR '\\N'
-- @expect ok
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @delivery extended
-- @expect ok
COMMIT;
-- @expect ok
START TRANSACTION;
-- @delivery prepared results=binary params=binary messages=PDSBE declared=00
-- @params INTEGER '304', VARCHAR ' a b '
-- @expect ok
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @delivery prepared
-- @expect ok
ROLLBACK;
-- @delivery pipeline
-- @expect ok
START TRANSACTION;
-- @delivery prepared results=binary params=binary messages=PDSBE declared=00
-- @params INTEGER '403', VARCHAR '0'
-- @expect ok
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @expect ok
COMMIT;
-- @expect ok
START TRANSACTION;
-- @delivery prepared results=binary params=binary messages=PDSBE declared=00
-- @params INTEGER '404', VARCHAR ''
-- @expect ok
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @delivery pipeline
-- @expect ok
ROLLBACK;
-- @delivery prepared results=binary messages=PDSBE cancel=50
-- @expect interrupt
WITH RECURSIVE r(n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM r WHERE n < 40000) SELECT count(*) AS c FROM r;
-- @delivery prepared results=binary messages=PDSBE
-- @expect ok
SELECT 1 AS one;
-- @delivery prepared results=binary params=binary messages=PDSBE declared=00
-- @params INTEGER '606', VARCHAR 'ä ß 東京 🦆'
-- @expect ok
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @expect ok
SELECT id, name FROM duck ORDER BY id;
-- @delivery extended
-- @expect ok
START TRANSACTION;
-- @delivery prepared results=binary messages=PDSBSE fetch=4
-- @expect ok
SELECT id, name FROM duck ORDER BY id;
-- @delivery pipeline
-- @expect ok
COMMIT;
-- @expect ok
-- @batch
-- web
BEGIN
-- @end
;
-- @expect ok
INSERT INTO duck (id) VALUES (800);
-- @delivery prepared
-- @expect ok
-- @batch
/* trace=7 */ ROLLBACK
-- @end
;
-- @expect ok
SELECT count(*) AS c FROM duck WHERE id = 800;
-- @expect ok
SELECT * FROM duck ORDER BY id;
