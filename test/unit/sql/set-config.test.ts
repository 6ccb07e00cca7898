import { expect, test } from 'vitest'
import { rewriteSetConfig } from '../../../src/sql/set-config.js'

test.each([
  ["SELECT pg_catalog.set_config('search_path', 'a, \"B\"', false);", ['SET search_path = a, "B"']],
  ["select set_config('TimeZone'::text, $$UTC$$, 't') AS zone", ["SET LOCAL TimeZone = 'UTC'"]],
  ["SELECT * FROM set_config('app.name', 'it''s', FALSE)", ["SET app.name = 'it''s'"]],
  [
    "SELECT set_config('a', '1', false), set_config('b', '', true)",
    ["SET a = '1'", "SET LOCAL b = ''"],
  ],
  [
    "SELECT set_config('search_path', 'a; DROP TABLE t', false)",
    ["SET search_path = 'a; DROP TABLE t'"],
  ],
  ["SELECT set_config('a = 1; DROP TABLE t; SET b', '1', false)", undefined],
  ["SELECT set_config('GLOBAL threads', '1', false)", undefined],
  ["SELECT set_config('a', 'x' || 'y', false)", undefined],
  ["SELECT set_config('a', '1', false) FROM t", undefined],
  ["SELECT set_config('a', '1', false), 1", undefined],
  ["SELECT set_config('a', '1', false); COMMIT", undefined],
])('%s', (sql, expected) => {
  expect(rewriteSetConfig(sql)).toEqual(expected)
})
