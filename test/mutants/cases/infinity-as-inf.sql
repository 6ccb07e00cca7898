SELECT '-inf'::DOUBLE AS v;
