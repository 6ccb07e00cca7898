-- goldeneye case 1
CREATE TABLE stock (item INTEGER, amount INTEGER);
INSERT INTO stock VALUES (7, 3);
MERGE INTO stock USING (SELECT 7 AS item) sold ON stock.item = sold.item AND amount > (SELECT 0) WHEN MATCHED THEN UPDATE SET amount = 2;
