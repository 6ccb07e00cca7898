-- goldeneye case 1
-- @via 0
-- @volatile id
-- @session a
CREATE TABLE u (id UUID, n INTEGER);
-- @may-reject
INSERT INTO u VALUES (uuid(), 1);
SELECT n FROM u;
