SELECT '' AS v;
