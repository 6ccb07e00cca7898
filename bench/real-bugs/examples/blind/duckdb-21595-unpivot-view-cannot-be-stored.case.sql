-- goldeneye case 1
ATTACH '${dir:files}/shop.db' AS ${db:shop};
CREATE VIEW ${db:shop}.main.sales AS FROM (SELECT 3 AS north, 4 AS south) UNPIVOT (amount FOR region IN (*));
