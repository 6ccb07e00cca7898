-- goldeneye case 1
-- finding: GE-d1c38ad9   oracle: differential   kind: value
-- known: https://example.org/numeric-weight-wrong
-- reason: the mutant numeric-weight-wrong
-- applies: profile=lab
-- match: oracle=differential kind=value skeleton="SELECT VARCHAR::DECIMAL" types="DECIMAL(18,3)" shows="DECIMAL: decimal point" format="binary"
-- answers: 94edd7a2a34a
-- @session a
-- @delivery extended results=binary
SELECT '0.1'::DECIMAL;
