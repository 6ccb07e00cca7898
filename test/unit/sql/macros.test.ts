import { expect, test } from 'vitest'
import { mayCreateMacro } from '../../../src/sql/macros.js'

test.each([
  ['CREATE MACRO m() AS 1', true],
  ['create or replace /* x */ function m() AS 1', true],
  ["SELECT 1; IMPORT\nDATABASE 'x'", true],
  ['COPY FROM DATABASE a TO b', true],
  ["SELECT 'macro' FROM ducklake_macro -- no function", false],
])('%s', (sql, expected) => {
  expect(mayCreateMacro(sql)).toBe(expected)
})
