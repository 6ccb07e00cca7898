-- goldeneye case 1
-- finding: GE-e71bbade   oracle: differential   kind: protocol
-- known: https://example.org/returning-not-counted
-- reason: the mutant returning-not-counted
-- applies: profile=lab
-- match: kind=protocol skeleton=any shows="a message of type 'C' counts n rows where n have come"
-- answers: a0c3c6f6abcf
-- @session a
CREATE TABLE t (c INTEGER);
INSERT INTO t VALUES (0) RETURNING 0;
