-- goldeneye case 1
-- finding: GE-7e128eff   oracle: commit-protocol   kind: tag
-- known: https://example.org/aborted-commit-says-commit
-- reason: the mutant aborted-commit-says-commit
-- applies: profile=lab
-- match: oracle=commit-protocol kind=tag skeleton=any shows="ROLLBACK, behind error conversion nP02: Conversion Error: Could not convert string 'x' to INT32 became COMMIT"
-- answers: 91ca6af26f2a
-- @session a
BEGIN;
SELECT 'x'::INTEGER;
COMMIT;
