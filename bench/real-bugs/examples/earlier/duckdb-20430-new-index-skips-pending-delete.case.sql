-- goldeneye case 1
CREATE TABLE bins (id INTEGER);
INSERT INTO bins VALUES (4), (5), (6);
BEGIN;
DELETE FROM bins WHERE id = 4;
-- @session b
CREATE INDEX by_id ON bins (id);
-- @session a
SELECT count(*) FROM bins WHERE id = 4;
ROLLBACK;
SELECT count(*) FROM bins WHERE id = 4;
