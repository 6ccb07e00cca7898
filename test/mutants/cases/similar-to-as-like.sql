SELECT 'ab' SIMILAR TO 'a.' AS v;
