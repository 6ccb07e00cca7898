SELECT '\N' AS v;
