-- goldeneye case 1
-- finding: GE-40dbcc2d   oracle: differential   kind: row-count
-- known: https://example.org/answer-cut-at-1024-rows
-- reason: the mutant answer-cut-at-1024-rows
-- applies: profile=lab
-- match: oracle=differential kind=row-count skeleton="SELECT INTEGER FROM range(INTEGER)" types="INTEGER" shows="fewer rows" limit="about 1024 rows"
-- answers: 844d99e49cc0
-- @session a
SELECT 0 FROM range(1025);
