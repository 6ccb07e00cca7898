-- goldeneye case 1
CREATE TABLE orders (id INTEGER PRIMARY KEY, stage INTEGER, total INTEGER);
CREATE INDEX by_stage ON orders (stage);
INSERT INTO orders VALUES (4, 1, 30);
INSERT OR REPLACE INTO orders VALUES (4, 2, 35);
SELECT stage, total FROM orders;
