import { expect, test } from 'vitest'
import { statement } from '../../../src/core/statement.js'
import { needsOfSteps } from '../../../src/runner/refusals/statement-needs.js'

/** The functions that a server needs for a statement. */
function functionsOf(sql: string): readonly string[] {
  const step = { kind: 'statement', session: 'a', statement: statement(sql) } as const
  const plan = { sessions: [{ name: 'a', node: 'any' }], steps: [step], features: [] } as const
  const needs = [...(needsOfSteps(plan, [])[0] ?? [])]
  return needs.filter((need) => need.startsWith('function:')).map((need) => need.slice(9))
}

test.each([
  'CREATE TABLE IF NOT EXISTS s.t (a INTEGER REFERENCES u (b))',
  'INSERT INTO t (a) VALUES (1)',
  'CREATE INDEX i ON t (a)',
  'WITH t(a) AS (SELECT 1) FROM t',
  'SELECT * FROM (VALUES (1)) AS t(a)',
])('a table with a column list is not a function: %s', (sql) =>
  expect(functionsOf(sql)).toEqual([]),
)

test.each([
  ['SELECT DISTINCT ON (a) sum(b) FROM t JOIN u ON abs(a) = b', ['sum', 'abs']],
  ['CREATE MACRO m(x) AS sum(x)', ['m', 'sum']],
])('a called name is a function: %s', (sql, functions) =>
  expect(functionsOf(sql)).toEqual(functions),
)
