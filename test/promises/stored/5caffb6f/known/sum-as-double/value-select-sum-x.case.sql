-- goldeneye case 1
-- finding: GE-93dbea39   oracle: differential   kind: value
-- known: https://example.org/sum-as-double
-- reason: the mutant sum-as-double
-- applies: profile=lab
-- match: oracle=differential kind=value skeleton="SELECT sum(i1) FROM (VALUES (INTEGER)) x(i1)" types="HUGEINT" shows="HUGEINT: a value became no value"
-- answers: 66de1ed8539d
-- @session a
SELECT sum(n) FROM (VALUES (9007199254740993)) x(n);
