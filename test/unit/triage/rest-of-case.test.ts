import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Evidence } from '../../../src/core/history.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { statementsOf } from '../../../src/core/plan.js'
import { buildRestOfCase } from '../../../src/triage/confirm/rest-of-case.js'

function restOf(text: string, blockedAt: number, outcome: Outcome = { kind: 'done', affected: 0 }) {
  const { plan } = parseCase(text, 'a.sql')
  const subject = { records: plan.steps.map(() => ({ outcomes: [outcome] })) }
  const rest = buildRestOfCase({ plan, subject } as unknown as Evidence, blockedAt)
  return rest && statementsOf(rest.plan).map(({ sql, delivery }) => `${delivery} ${sql}`)
}

const TEXT = `SELECT 1;
CREATE TABLE t (i INTEGER);
-- @delivery extended
INSERT INTO t VALUES (7);
SELECT i FROM t;`

test('the rest of a case runs without the mismatching step and the queries before it', () => {
  expect(restOf(TEXT, 1)).toEqual(['extended INSERT INTO t VALUES (7)', 'simple SELECT i FROM t'])
})

test('a statement is retried as a simple query before it is skipped', () => {
  expect(restOf(TEXT, 2)).toEqual([
    'simple CREATE TABLE t (i INTEGER)',
    'simple INSERT INTO t VALUES (7)',
    'simple SELECT i FROM t',
  ])
})

test('after the last statement only the writes remain, to check the final state', () => {
  expect(restOf(TEXT, 3)).toEqual([
    'simple CREATE TABLE t (i INTEGER)',
    'extended INSERT INTO t VALUES (7)',
  ])
  expect(restOf('SELECT 1;\nSELECT 2;', 1)).toBeUndefined()
})

test('a statement that hangs as a simple query is not sent in other protocol modes', () => {
  const ways = ['simple', 'copy', 'extended'].map(
    (way) => `-- @delivery ${way}\n-- @same q\nSELECT 1;`,
  )
  const text = `${ways.join('\n')}\nSELECT 1;`
  const silent = { kind: 'unknown', reason: 'timeout', detail: '' } as const
  expect(restOf(text, 0, silent)).toEqual(['simple SELECT 1'])
  expect(restOf(text, 1, silent)).toContain('extended SELECT 1')
  expect(restOf(text, 0)).toContain('extended SELECT 1')
})
