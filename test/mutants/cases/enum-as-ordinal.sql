SELECT 'b'::ENUM('a', 'b') AS v;
