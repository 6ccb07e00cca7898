-- goldeneye case 1
-- finding: GE-fa5f5fab   oracle: differential   kind: order
-- known: https://example.org/nulls-order-swapped
-- reason: the mutant nulls-order-swapped
-- applies: profile=lab
-- match: oracle=differential kind=order skeleton="SELECT * FROM (VALUES (NULL), (INTEGER)) ORDER BY INTEGER" types="INTEGER" shows="order"
-- answers: fde70fc0876c
-- @session a
SELECT * FROM (VALUES (NULL), (0)) ORDER BY 1;
