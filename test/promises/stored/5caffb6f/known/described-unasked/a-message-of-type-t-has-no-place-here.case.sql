-- goldeneye case 1
-- finding: GE-c9bf3aa8   oracle: differential   kind: protocol
-- known: https://example.org/described-unasked
-- reason: the mutant described-unasked
-- applies: profile=lab
-- match: kind=protocol skeleton=any shows="a message of type 'T' has no place here"
-- answers: e229e7cf3a08
-- @session a
-- @delivery extended messages=PDHBE
SELECT 0;
