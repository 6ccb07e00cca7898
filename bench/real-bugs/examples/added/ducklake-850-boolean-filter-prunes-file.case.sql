-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake} (DATA_INLINING_ROW_LIMIT 0);
CREATE TABLE ${db:lake}.main.lamps AS SELECT false AS lit;
SELECT count(lit) FROM ${db:lake}.main.lamps WHERE lit = false;
