SELECT {'a': 1, 'b': 2} AS v;
