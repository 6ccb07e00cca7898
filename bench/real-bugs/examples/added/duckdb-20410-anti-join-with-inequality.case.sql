-- goldeneye case 1
CREATE TABLE bids AS SELECT * FROM (VALUES (1, 10), (1, 90)) v(lot, price);
CREATE TABLE reserves AS SELECT i AS lot, 50 AS price FROM range(100) r(i);
SELECT price FROM bids ANTI JOIN reserves ON bids.lot = reserves.lot AND bids.price > reserves.price;
