-- goldeneye case 1
CREATE TABLE visits AS SELECT i AS id FROM range(3) r(i);
SELECT 'any' AS seen FROM visits HAVING true;
