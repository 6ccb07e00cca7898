-- goldeneye case 1
ATTACH '${dir:files}/shop.db' AS ${db:shop};
PRAGMA disable_checkpoint_on_shutdown;
CREATE TABLE ${db:shop}.main.tickets AS SELECT i AS id FROM range(4) r(i);
ALTER TABLE ${db:shop}.main.tickets ADD COLUMN draw DOUBLE DEFAULT random();
CREATE TABLE ${db:shop}.main.backup AS SELECT id, draw FROM ${db:shop}.main.tickets;
DETACH ${db:shop};
PRAGMA enable_checkpoint_on_shutdown;
ATTACH '${dir:files}/shop.db' AS ${db:shop};
SELECT count(*) FROM ${db:shop}.main.tickets JOIN ${db:shop}.main.backup USING (id, draw);
