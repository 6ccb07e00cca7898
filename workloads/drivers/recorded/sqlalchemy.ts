/** Written by scripts/drivers/record.mjs. */
export const SQLALCHEMY = String.raw`-- goldeneye case 1
-- @session connect
-- @driver SQLAlchemy 2.1.10 {}
BEGIN;
-- @postgres select pg_catalog.version()
-- @compare rows=none because only PostgreSQL knows it
SELECT 1;
-- @postgres select current_schema()
-- @compare rows=none because only PostgreSQL knows it
SELECT 1;
-- @postgres show transaction isolation level
-- @compare rows=none because only PostgreSQL knows it
SELECT 1;
-- @postgres show standard_conforming_strings
-- @compare rows=none because only PostgreSQL knows it
SELECT 1;
-- @postgres SAVEPOINT "_pg3_1"
-- @compare rows=none because only PostgreSQL knows it
SET VARIABLE known = true;
-- @delivery extended declared=0
-- @params VARCHAR 'hstore'
-- @postgres "SELECT\n    typname AS name, oid, typarray AS array_oid,\n    oid::regtype::text AS regtype, typdelim AS delimiter\nFROM pg_type t\nWHERE t.oid = to_regtype($1)\nORDER BY t.oid"
-- @compare rows=none because only PostgreSQL knows it
SELECT $1;
-- @postgres RELEASE "_pg3_1"
-- @compare rows=none because only PostgreSQL knows it
SET VARIABLE known = true;
ROLLBACK;
-- @session lookup
BEGIN;
-- @delivery extended params=binary
-- @params SMALLINT '1'
SELECT duck.id, duck.name, duck.eggs, duck.weight, duck.price, duck.born, duck.seen, duck.tame 
FROM duck 
WHERE duck.id = $1::INTEGER;
-- @delivery extended params=binary
-- @params SMALLINT '2'
SELECT duck.id, duck.name, duck.eggs, duck.weight, duck.price, duck.born, duck.seen, duck.tame 
FROM duck 
WHERE duck.id = $1::INTEGER;
-- @delivery extended params=binary
-- @params SMALLINT '3'
SELECT duck.id, duck.name, duck.eggs, duck.weight, duck.price, duck.born, duck.seen, duck.tame 
FROM duck 
WHERE duck.id = $1::INTEGER;
-- @delivery extended params=binary
-- @params SMALLINT '4'
SELECT duck.id, duck.name, duck.eggs, duck.weight, duck.price, duck.born, duck.seen, duck.tame 
FROM duck 
WHERE duck.id = $1::INTEGER;
-- @delivery extended params=binary
-- @params SMALLINT '5'
SELECT duck.id, duck.name, duck.eggs, duck.weight, duck.price, duck.born, duck.seen, duck.tame 
FROM duck 
WHERE duck.id = $1::INTEGER;
-- @delivery prepared params=binary messages=PSBDE
-- @params SMALLINT '6'
SELECT duck.id, duck.name, duck.eggs, duck.weight, duck.price, duck.born, duck.seen, duck.tame 
FROM duck 
WHERE duck.id = $1::INTEGER;
-- @delivery prepared params=binary
-- @params SMALLINT '7'
SELECT duck.id, duck.name, duck.eggs, duck.weight, duck.price, duck.born, duck.seen, duck.tame 
FROM duck 
WHERE duck.id = $1::INTEGER;
-- @delivery prepared params=binary
-- @params SMALLINT '8'
SELECT duck.id, duck.name, duck.eggs, duck.weight, duck.price, duck.born, duck.seen, duck.tame 
FROM duck 
WHERE duck.id = $1::INTEGER;
ROLLBACK;
-- @postgres DEALLOCATE ALL
-- @compare rows=none because only PostgreSQL knows it
SET VARIABLE known = true;
-- @session insert
BEGIN;
-- @delivery extended params=binary bound=10110111 declared=10111111
-- @params SMALLINT '101', VARCHAR 'mallard', BIGINT '7000000007', DOUBLE '1.25', DECIMAL(4,2) '19.99', DATE '2024-02-29', TIMESTAMP '2024-02-29 12:30:00.000000', BOOLEAN 'true'
INSERT INTO duck (id, name, eggs, weight, price, born, seen, tame) VALUES ($1::INTEGER, $2::VARCHAR, $3::BIGINT, $4, $5, $6::DATE, $7::TIMESTAMP WITHOUT TIME ZONE, $8);
COMMIT;
BEGIN;
-- @delivery extended params=binary bound=10110111 declared=10111111
-- @params SMALLINT '102', VARCHAR 'mallard', BIGINT '7000000007', DOUBLE '1.25', DECIMAL(4,2) '19.99', DATE '2024-02-29', TIMESTAMP '2024-02-29 12:30:00.000000', BOOLEAN 'true'
INSERT INTO duck (id, name, eggs, weight, price, born, seen, tame) VALUES ($1::INTEGER, $2::VARCHAR, $3::BIGINT, $4, $5, $6::DATE, $7::TIMESTAMP WITHOUT TIME ZONE, $8);
COMMIT;
-- @session transaction
BEGIN;
-- @delivery extended params=binary bound=10000000 declared=10000000
-- @params SMALLINT '103', VARCHAR 'mallard', VARCHAR NULL, VARCHAR NULL, VARCHAR NULL, VARCHAR NULL, VARCHAR NULL, VARCHAR NULL
INSERT INTO duck (id, name, eggs, weight, price, born, seen, tame) VALUES ($1::INTEGER, $2::VARCHAR, $3::BIGINT, $4, $5, $6::DATE, $7::TIMESTAMP WITHOUT TIME ZONE, $8);
COMMIT;
BEGIN;
-- @delivery extended params=binary bound=10000000 declared=10000000
-- @params SMALLINT '104', VARCHAR 'mallard', VARCHAR NULL, VARCHAR NULL, VARCHAR NULL, VARCHAR NULL, VARCHAR NULL, VARCHAR NULL
INSERT INTO duck (id, name, eggs, weight, price, born, seen, tame) VALUES ($1::INTEGER, $2::VARCHAR, $3::BIGINT, $4, $5, $6::DATE, $7::TIMESTAMP WITHOUT TIME ZONE, $8);
ROLLBACK;
-- @session error
BEGIN;
-- @delivery extended params=binary bound=10000000 declared=10000000
-- @params SMALLINT '105', VARCHAR 'mallard', VARCHAR NULL, VARCHAR NULL, VARCHAR NULL, VARCHAR NULL, VARCHAR NULL, VARCHAR NULL
INSERT INTO duck (id, name, eggs, weight, price, born, seen, tame) VALUES ($1::INTEGER, $2::VARCHAR, $3::BIGINT, $4, $5, $6::DATE, $7::TIMESTAMP WITHOUT TIME ZONE, $8);
COMMIT;
BEGIN;
-- @delivery extended params=binary bound=10000000 declared=10000000
-- @params SMALLINT '105', VARCHAR 'mallard', VARCHAR NULL, VARCHAR NULL, VARCHAR NULL, VARCHAR NULL, VARCHAR NULL, VARCHAR NULL
-- @expect constraint
INSERT INTO duck (id, name, eggs, weight, price, born, seen, tame) VALUES ($1::INTEGER, $2::VARCHAR, $3::BIGINT, $4, $5, $6::DATE, $7::TIMESTAMP WITHOUT TIME ZONE, $8);
ROLLBACK;
BEGIN;
-- @delivery extended params=binary
-- @params SMALLINT '1'
SELECT duck.id, duck.name, duck.eggs, duck.weight, duck.price, duck.born, duck.seen, duck.tame 
FROM duck 
WHERE duck.id = $1::INTEGER;
ROLLBACK;
-- @session pool
BEGIN;
-- @delivery extended params=binary
-- @params SMALLINT '1'
SELECT duck.id, duck.name, duck.eggs, duck.weight, duck.price, duck.born, duck.seen, duck.tame 
FROM duck 
WHERE duck.id = $1::INTEGER;
ROLLBACK;
BEGIN;
-- @delivery extended params=binary
-- @params SMALLINT '1'
SELECT duck.id, duck.name, duck.eggs, duck.weight, duck.price, duck.born, duck.seen, duck.tame 
FROM duck 
WHERE duck.id = $1::INTEGER;
ROLLBACK;
`
