SELECT 'a\x00b'::BLOB AS v;
