SELECT DATE 'infinity' AS v;
