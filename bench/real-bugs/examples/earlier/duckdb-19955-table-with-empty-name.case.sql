-- goldeneye case 1
CREATE TABLE '' AS SELECT 7 AS n;
