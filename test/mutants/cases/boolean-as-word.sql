SELECT true AS v;
