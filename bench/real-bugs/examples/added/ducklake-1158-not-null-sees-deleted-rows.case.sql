-- goldeneye case 1
ATTACH 'ducklake:${db:lake}' AS ${db:lake};
CREATE TABLE ${db:lake}.main.cars (seats INTEGER);
INSERT INTO ${db:lake}.main.cars VALUES (4), (NULL);
DELETE FROM ${db:lake}.main.cars WHERE seats IS NULL;
ALTER TABLE ${db:lake}.main.cars ALTER seats SET NOT NULL;
