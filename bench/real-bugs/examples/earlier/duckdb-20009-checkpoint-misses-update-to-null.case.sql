-- goldeneye case 1
ATTACH '${dir:files}/shop.db' AS ${db:shop} (STORAGE_VERSION 'v1.3.0');
CREATE TABLE ${db:shop}.main.tags (label VARCHAR USING COMPRESSION dict_fsst);
INSERT INTO ${db:shop}.main.tags VALUES ('fragile');
CHECKPOINT ${db:shop};
UPDATE ${db:shop}.main.tags SET label = NULL;
CHECKPOINT ${db:shop};
SELECT count(*) FROM ${db:shop}.main.tags WHERE label IS NULL;
