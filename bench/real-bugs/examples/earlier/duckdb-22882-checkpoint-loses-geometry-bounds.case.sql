-- goldeneye case 1
ATTACH '${dir:files}/map.db' AS ${db:map} (ROW_GROUP_SIZE 2048, STORAGE_VERSION 'v1.5.0');
CREATE TABLE ${db:map}.main.places AS SELECT ('POINT(' || i || ' 1)')::GEOMETRY AS spot FROM range(2048) r(i);
DETACH ${db:map};
ATTACH '${dir:files}/map.db' AS ${db:map};
SELECT count(*) FROM ${db:map}.main.places WHERE spot && 'LINESTRING(3 0, 5 2)'::GEOMETRY;
