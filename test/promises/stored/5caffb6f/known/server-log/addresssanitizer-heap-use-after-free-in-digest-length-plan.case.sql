-- goldeneye case 1
-- finding: GE-a28c8f52   oracle: server-log   kind: server-report
-- known: https://example.org/server-log
-- reason: a sanitizer report
-- applies: profile=generic
-- match: oracle=server-log kind=server-report skeleton=any shows="AddressSanitizer: heap-use-after-free in digest::length < plan"
-- @session a
SELECT md5('');
