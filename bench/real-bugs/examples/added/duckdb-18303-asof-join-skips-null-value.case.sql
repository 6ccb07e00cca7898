-- goldeneye case 1
CREATE TABLE rates AS SELECT * FROM (VALUES (1, 15), (2, NULL)) v(since, rate);
SELECT rate FROM (VALUES (3)) d(day) ASOF JOIN rates ON day >= since;
