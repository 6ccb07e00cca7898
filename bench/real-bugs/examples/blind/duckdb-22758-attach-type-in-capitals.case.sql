-- goldeneye case 1
ATTACH '${dir:files}/shop.db' AS ${db:shop};
ATTACH OR REPLACE '${dir:files}/shop.db' AS ${db:shop} (TYPE DUCKDB);
