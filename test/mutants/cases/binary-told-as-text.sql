-- @delivery extended
SELECT 1.5::DOUBLE AS v;
