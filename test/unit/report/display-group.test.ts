import { expect, test } from 'vitest'
import type { MismatchCode, MismatchFacts } from '../../../src/core/mismatch-code.js'
import { getDisplayGroup, getFindingGroup } from '../../../src/report/display-group.js'
import { groupFindings, isCounted, NOT_TRIAGED } from '../../../src/report/findings.js'
import { findingEvents, numbered } from './synthetic-run.js'

function group(code: MismatchCode, facts: MismatchFacts, sql = 'FROM t', isRegression = false) {
  return getDisplayGroup({ code, facts, summary: '' }, sql, { isRegression })
}

test.each([
  ['INTEGER[]', 'STRUCT(a DATE)[2]', true],
  ['TINYINT', 'UBIGINT', true],
  ["ENUM('a')", "ENUM('b', 'c')", true],
  ["ENUM('a')", 'VARCHAR', false],
  ['INTEGER', 'INTEGER[]', false],
  ['INTEGER', 'INTERVAL', false],
])('wrong values of %s and %s share a group: %s', (one, other, isSame) => {
  expect(group('wrong-value', { type: one }) === group('wrong-value', { type: other })).toBe(isSame)
})

test('a wrong join is not filed under the DELETE that a query reveals', () => {
  const mismatch = { code: 'wrong-row-count', summary: '', stepIndex: 1 }
  const steps = [{ text: 'DELETE FROM t' }, { text: 'FROM t ASOF JOIN u USING (c)' }]
  expect(getFindingGroup({ mismatch, steps, write: { stepIndex: 0 } })).not.toBe(
    getFindingGroup({ mismatch, steps }),
  )
  expect(group('wrong-row-count', {}, 'DELETE FROM t RETURNING c')).not.toBe(
    group('wrong-row-count', {}),
  )
})

test('error messages are compared without names', () => {
  const error = (name: string, text = 'does not exist') =>
    group('unexpected-error', { detail: `Table ${name} ${text}` }, `FROM ${name}`)
  expect(error('${schema}.t0')).toBe(error('orders'))
  expect(error('t0')).not.toBe(error('t0', 'is read-only'))
})

test('regressions of different kinds of statement or object stay apart', () => {
  const count = (isRegression: boolean) =>
    new Set(
      ['BEGIN', 'DELETE FROM t'].map((sql) =>
        group('wrong-tag', { actual: 'OK' }, sql, isRegression),
      ),
    ).size
  expect([count(false), count(true)]).toEqual([1, 2])
  for (const code of ['wrong-final-state', 'nodes-diverge'] as const)
    expect(group(code, { variant: 'view' }, '', true)).not.toBe(
      group(code, { variant: 'index' }, '', true),
    )
})

test('the example is the smallest confirmed member, and an unreproduced finding stays apart', () => {
  const step = { session: 'a', text: 'FROM t', reference: '', subject: '' }
  const found = (index: number, length: number, more = {}) =>
    findingEvents({
      id: `GE-0000000${index}`,
      index,
      kind: 'order',
      summary: '',
      reference: '',
      subject: '',
      stepIndex: 0,
      steps: Array.from({ length }, () => step),
      ...more,
    })
  const { groups, findings } = groupFindings(
    numbered([
      ...found(1, 1, { status: 'unconfirmed', observed: NOT_TRIAGED }),
      ...found(2, 5),
      ...found(3, 2),
      ...found(4, 1, { status: 'unconfirmed' }),
    ]),
  )
  expect(groups).toEqual([
    { id: 'GE-00000003', members: ['GE-00000003', 'GE-00000002', 'GE-00000001'] },
  ])
  expect([findings.length, findings.filter(isCounted).length]).toEqual([4, 1])
})
