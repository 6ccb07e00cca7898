-- goldeneye case 1
CREATE TABLE leases AS SELECT * FROM (VALUES (DATE '2022-02-03'), (DATE 'infinity')) v(ends);
SELECT count(*) FROM leases WHERE dayofmonth(ends) IS NULL;
