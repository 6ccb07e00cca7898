-- goldeneye case 1
-- finding: GE-476808ea   oracle: differential   kind: value
-- known: https://example.org/bc-year-off
-- reason: the mutant bc-year-off
-- applies: profile=lab
-- match: oracle=differential kind=value skeleton="SELECT VARCHAR::TIMESTAMP" types="TIMESTAMP" shows="TIMESTAMP: date" edge="BC"
-- answers: 2b900736c4a5
-- @session a
SELECT '0044-03-15 (BC) 00:00:00'::TIMESTAMP;
