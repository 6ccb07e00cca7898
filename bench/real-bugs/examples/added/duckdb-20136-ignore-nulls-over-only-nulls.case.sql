-- goldeneye case 1
CREATE TABLE polls AS SELECT i AS day, NULL::INTEGER AS votes FROM range(3) r(i);
SELECT last_value(votes ORDER BY day IGNORE NULLS) OVER () AS latest FROM polls;
