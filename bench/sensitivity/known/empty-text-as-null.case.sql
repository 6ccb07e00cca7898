-- goldeneye case 1
-- known: https://example.org/1
-- reason: the server returns empty text as NULL
-- match: oracle=differential kind=value skeleton=any shows="VARCHAR: empty became NULL" edge="empty"
SELECT '';
