-- goldeneye case 1
-- finding: GE-e67e2017   oracle: differential   kind: value
-- known: https://example.org/timestamp-with-t
-- reason: the mutant timestamp-with-t
-- applies: profile=lab
-- match: oracle=differential kind=value skeleton="SELECT VARCHAR::TIMESTAMP" types="TIMESTAMP" shows="TIMESTAMP: misread by clients"
-- answers: e533280dc6b0
-- @session a
SELECT '2000-01-01 00:00:00'::TIMESTAMP;
