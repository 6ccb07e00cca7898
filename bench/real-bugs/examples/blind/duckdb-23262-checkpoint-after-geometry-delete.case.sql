-- goldeneye case 1
ATTACH '${dir:files}/shop.db' AS ${db:shop} (STORAGE_VERSION 'v1.5.0');
CREATE TABLE ${db:shop}.main.stops AS SELECT i AS id, 'POINT(4 7)'::GEOMETRY AS spot FROM range(40000) r(i);
DETACH ${db:shop};
ATTACH '${dir:files}/shop.db' AS ${db:shop};
DELETE FROM ${db:shop}.main.stops WHERE id = 2;
CHECKPOINT ${db:shop};
