-- goldeneye case 1
-- finding: GE-fea34288   oracle: differential   kind: type
-- known: https://example.org/sum-as-double
-- reason: the mutant sum-as-double
-- applies: profile=lab
-- match: oracle=differential kind=type skeleton="SELECT sum(INTEGER)" types="HUGEINT" shows="HUGEINT became oid 701"
-- answers: 66de1ed8539d
-- @session a
SELECT sum(0);
