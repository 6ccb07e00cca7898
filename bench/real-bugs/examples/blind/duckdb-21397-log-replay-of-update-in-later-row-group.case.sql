-- goldeneye case 1
ATTACH '${dir:files}/shop.db' AS ${db:shop} (STORAGE_VERSION 'v1.3.0');
PRAGMA disable_checkpoint_on_shutdown;
CREATE TABLE ${db:shop}.main.tags (id INTEGER, label VARCHAR USING COMPRESSION dict_fsst);
INSERT INTO ${db:shop}.main.tags SELECT i, CASE WHEN i % 5 > 0 THEN 'tag ' || i END FROM range(130000) r(i);
CHECKPOINT ${db:shop};
UPDATE ${db:shop}.main.tags SET label = NULL WHERE id = 129001;
DETACH ${db:shop};
PRAGMA enable_checkpoint_on_shutdown;
ATTACH '${dir:files}/shop.db' AS ${db:shop};
