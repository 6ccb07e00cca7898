-- goldeneye case 1
-- finding: GE-1f8eb63b   oracle: differential   kind: column-names
-- known: https://example.org/names-in-small-letters
-- reason: the mutant names-in-small-letters
-- applies: profile=lab
-- match: oracle=differential kind=column-names skeleton="SELECT NULL" types="INTEGER" shows="other names"
-- answers: f84b85466b61
-- @session a
SELECT NULL;
