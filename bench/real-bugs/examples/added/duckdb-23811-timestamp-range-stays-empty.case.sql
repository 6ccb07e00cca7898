-- goldeneye case 1
CREATE TABLE stays AS SELECT * FROM (VALUES (TIMESTAMP '2023-05-09', TIMESTAMP '2023-05-02'), (TIMESTAMP '2023-06-01', TIMESTAMP '2023-06-04')) v(arrival, departure);
SELECT count(*) FROM stays, range(arrival, departure, INTERVAL 1 DAY);
