SELECT MAP {'b': 1, 'a': 2} AS v;
