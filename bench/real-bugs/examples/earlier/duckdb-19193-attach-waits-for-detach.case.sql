-- goldeneye case 1
ATTACH '${dir:files}/shop.db' AS ${db:shop};
BEGIN;
CREATE TABLE ${db:shop}.main.parcels (code INTEGER);
-- @session b
DETACH ${db:shop};
ATTACH IF NOT EXISTS '${dir:files}/shop.db' AS ${db:shop};
