-- goldeneye case 1
CREATE TABLE doses AS SELECT '7.5e-4' AS amount;
SELECT amount::INTEGER AS rounded FROM doses;
