-- goldeneye case 1
CREATE TABLE laps AS SELECT i AS lap FROM range(4) r(i);
SELECT lap, cume_dist(ORDER BY lap) OVER (ORDER BY lap ROWS BETWEEN 3 FOLLOWING AND 4 FOLLOWING) AS share FROM laps ORDER BY lap;
