/** Written by scripts/drivers/record.mjs. */
export const PGX = `-- goldeneye case 1
-- @session connect
-- @driver pgx 5.13.0 {}
-- @session lookup
-- @delivery prepared params=binary messages=PDSBE formats=10111111 declared=0
-- @params INTEGER '1'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary messages=BE formats=10111111 declared=0
-- @params INTEGER '2'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary messages=BE formats=10111111 declared=0
-- @params INTEGER '3'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @session insert
-- @delivery prepared params=binary messages=PDSBDE bound=10110111 declared=00000000
-- @params INTEGER '101', VARCHAR 'mallard', BIGINT '7000000007', DOUBLE '1.25', DECIMAL(4,2) '19.99', DATE '2024-02-29', TIMESTAMP '2024-02-29 12:30:00.000000', BOOLEAN 'true'
INSERT INTO duck (id, name, eggs, weight, price, born, seen, tame) VALUES ($1, $2, $3, $4, $5, $6, $7, $8);
-- @delivery prepared params=binary bound=10110111 declared=00000000
-- @params INTEGER '102', VARCHAR 'mallard', BIGINT '7000000007', DOUBLE '1.25', DECIMAL(4,2) '19.99', DATE '2024-02-29', TIMESTAMP '2024-02-29 12:30:00.000000', BOOLEAN 'true'
INSERT INTO duck (id, name, eggs, weight, price, born, seen, tame) VALUES ($1, $2, $3, $4, $5, $6, $7, $8);
-- @session transaction
begin;
-- @delivery prepared params=binary messages=PDSBDE bound=10 declared=00
-- @params INTEGER '103', VARCHAR 'mallard'
INSERT INTO duck (id, name) VALUES ($1, $2);
commit;
begin;
-- @delivery prepared params=binary bound=10 declared=00
-- @params INTEGER '104', VARCHAR 'mallard'
INSERT INTO duck (id, name) VALUES ($1, $2);
rollback;
-- @session error
begin;
-- @delivery prepared params=binary messages=PDSBDE bound=10 declared=00
-- @params INTEGER '105', VARCHAR 'mallard'
INSERT INTO duck (id, name) VALUES ($1, $2);
-- @delivery prepared params=binary bound=10 declared=00
-- @params INTEGER '105', VARCHAR 'mallard'
-- @expect constraint
INSERT INTO duck (id, name) VALUES ($1, $2);
rollback;
-- @delivery prepared params=binary messages=PDSBE formats=10111111 declared=0
-- @params INTEGER '1'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @session copy
-- @data hex 5047434f50590aff0d0a0000000000000000000002000000040000006a000000076d616c6c6172640002000000040000006bffffffff
copy "duck" ( "id", "name" ) from stdin binary;
-- @session pool
-- @delivery prepared params=binary messages=PDSBE formats=10111111 declared=0
-- @params INTEGER '1'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary messages=BE formats=10111111 declared=0
-- @params INTEGER '2'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary messages=BE formats=10111111 declared=0
-- @params INTEGER '3'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary messages=BE formats=10111111 declared=0
-- @params INTEGER '1'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary messages=BE formats=10111111 declared=0
-- @params INTEGER '2'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
-- @delivery prepared params=binary messages=BE formats=10111111 declared=0
-- @params INTEGER '3'
SELECT id, name, eggs, weight, price, born, seen, tame FROM duck WHERE id = $1;
`
