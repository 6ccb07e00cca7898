-- goldeneye case 1
-- finding: GE-ba8ee41c   oracle: differential   kind: status
-- known: https://example.org/status-always-idle
-- reason: the mutant status-always-idle
-- applies: profile=lab
-- match: oracle=differential kind=status skeleton="BEGIN" types="" shows="T (open) became I (idle)"
-- answers: 47435fbb7223
-- @session a
BEGIN;
