-- goldeneye case 1
-- finding: GE-6d0bb98f   oracle: differential   kind: tag
-- known: https://example.org/aborted-commit-says-commit
-- reason: the mutant aborted-commit-says-commit
-- applies: profile=lab
-- match: oracle=differential kind=tag skeleton=any shows="ROLLBACK became COMMIT"
-- answers: 91ca6af26f2a
-- @session a
BEGIN;
SELECT 'x'::INTEGER;
COMMIT;
