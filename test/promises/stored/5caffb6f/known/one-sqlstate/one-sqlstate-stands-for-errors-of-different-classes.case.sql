-- goldeneye case 1
-- finding: GE-ff359354   oracle: differential   kind: error-class
-- known: https://example.org/one-sqlstate
-- reason: the mutant one-sqlstate
-- applies: profile=lab
-- match: oracle=differential kind=error-class skeleton=any shows="one SQLSTATE stands for errors of different classes"
-- answers: 4c8b4b5cf187
-- @session a
FROM no_such_table;
SELECT 'x'::INTEGER;
