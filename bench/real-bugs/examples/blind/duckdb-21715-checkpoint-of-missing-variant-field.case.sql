-- goldeneye case 1
ATTACH '${dir:files}/shop.db' AS ${db:shop} (STORAGE_VERSION 'v1.5.0');
CREATE TABLE ${db:shop}.main.notes AS SELECT {'size': i}::VARIANT AS body FROM range(40000) r(i);
INSERT INTO ${db:shop}.main.notes VALUES ({'size': 1, 'color': NULL}::VARIANT);
CHECKPOINT ${db:shop};
