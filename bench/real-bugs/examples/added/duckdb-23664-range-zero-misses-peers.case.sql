-- goldeneye case 1
CREATE TABLE marks AS SELECT 7 AS grade FROM range(3);
SELECT count(grade) OVER (ORDER BY grade RANGE BETWEEN 0 FOLLOWING AND 0 FOLLOWING) AS peers FROM marks ORDER BY peers;
