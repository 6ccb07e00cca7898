-- goldeneye case 1
ATTACH '${dir:files}/shop.db' AS ${db:shop} (STORAGE_VERSION 'v1.5.0');
CREATE TABLE ${db:shop}.main.notes AS SELECT '{"size": 3, "": 8}'::JSON::VARIANT AS body FROM range(40000);
CHECKPOINT ${db:shop};
