import { expect, test } from 'vitest'
import { type Diagnosed, diagnoseNoEffect } from '../../../src/core/diagnosis.js'
import type { MismatchCode, MismatchFacts } from '../../../src/core/mismatch-code.js'
import { FAULTS } from '../../../src/core/symptom.js'
import { getDisplayGroup, getFindingGroup } from '../../../src/report/display-group.js'
import { groupFindings, isCounted, NOT_TRIAGED } from '../../../src/report/findings.js'
import { parseOutcomes } from '../../../src/stored/log-outcomes.js'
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

test.each([
  [
    ['DATE', '2024-02-29', '2024-02-28'],
    ['TIMESTAMP_NS', '2024-02-29 00:00:00.000000001', '2024-02-29 00:00:00.000000000'],
    false,
  ],
  [['UBIGINT', '18446744073709551615', '-1'], ['BIGINT', '1', '2'], false],
  [
    ['UBIGINT', '18446744073709551615', '-1'],
    ['UBIGINT', '9223372036854775808', '-9223372036854775808'],
    true,
  ],
  [['UBIGINT', '18446744073709551615', '-1'], ['BIGINT', '5', '-5'], false],
  [['VARCHAR[]', '[NULL]', '[""]'], ['UUID[]', '[NULL]', 'not UUID[]: {""}'], true],
  [['BIT[]', '["1"]', 'not BIT[]: {x}'], ['UUID[]', '[NULL]', 'not UUID[]: {""}'], false],
  [['VARCHAR', '007', '7'], ['VARCHAR', 'NULL', null], false],
  [['INTEGER[]', '[NULL]', '[]'], ['DATE[]', '[NULL]', '[]'], true],
  [['TIME', '01:02:03', null], ["ENUM('a')", 'a', null], true],
] as const)('%j and %j are the same transformation: %s', (one, other, isSame) => {
  const groups = [one, other].map(([type, expected, actual]) =>
    group('wrong-value', { type, cell: { expected, actual } }),
  )
  expect(groups[0] === groups[1]).toBe(isSame)
})

test("a missing error is grouped by what the server sent, not by the reference's message", () => {
  const missing = (detail: string, actual?: string) => group('missing-error', { detail, actual })
  expect(missing('no such table', 'a result row')).toBe(missing('overflow', 'a result row'))
  expect(missing('no such table')).toBe(missing('overflow'))
  expect(missing('overflow')).not.toBe(missing('overflow', 'a result row'))
})

test('a read is grouped by the write before it, and joins a cause only if it was shown to have it', () => {
  const after = (text: string, diagnosed?: Diagnosed) =>
    getFindingGroup({
      mismatch: { mismatch: 'row-count', code: 'wrong-row-count', summary: '', stepIndex: 1 },
      steps: [{ text }, { text: 'SELECT i FROM t' }],
      ...diagnosed,
    })
  const cause = diagnoseNoEffect('BEGIN')
  expect(after('DELETE FROM t')).not.toBe(after('COPY t FROM STDIN'))
  expect(after('DELETE FROM t', cause)).not.toBe(after('DELETE FROM t'))
  expect(after('DELETE FROM t', cause)).toBe(after('ROLLBACK', cause))
})

test('the wrong columns and values of an error row are one problem, apart from a real wrong value', () => {
  const find = (kind: string, code: MismatchCode, subject: string, reference = '1 row') => ({
    mismatch: { mismatch: kind, code, summary: '', stepIndex: 0, facts: { type: 'INTEGER' } },
    steps: [
      {
        text: 'SELECT $1',
        outcomes: { expected: parseOutcomes(reference), actual: parseOutcomes(subject) },
      },
    ],
  })
  const row = (message: string) => `1 row that holds an error: Invalid Input Error: ${message}`
  const value = (subject: string, reference?: string) =>
    getFindingGroup(find('value', 'wrong-value', subject, reference))
  const failed = value(row('no value for 1'))
  expect(getFindingGroup(find('type', 'wrong-column-count', row('no value for 2')))).toBe(failed)
  expect(value(row('out of memory'))).not.toBe(failed)
  expect(value('1 row')).not.toBe(failed)
  // This query is meant to return the text of an error.
  expect(value(row('no value for 1'), row('no value'))).toBe(value('1 row'))
})

test('raw bytes are one problem for all types, and do not hide a wrong date', () => {
  const find = (type: string, actual: string, fault?: string) =>
    getFindingGroup({
      mismatch: {
        code: 'wrong-value',
        summary: '',
        facts: { type, cell: { expected: '1', actual: `not ${type}: ${actual}` } },
      },
      steps: [],
      sighting: { fault },
    })
  const raw = find('TIMESTAMP', '\u0001', FAULTS.rawBytes)
  expect(find('BIT', '\u0001', FAULTS.rawBytes)).toBe(raw)
  expect(find('DATE', '-0043-03-15')).not.toBe(raw)
})

test('a BLOB that is sent as its text is one finding, whether or not clients can read it', () => {
  const groupOf = (expected: string, actual: string) =>
    getFindingGroup({
      mismatch: {
        code: 'wrong-value',
        summary: '',
        facts: { type: 'BLOB', cell: { expected, actual } },
      },
      steps: [],
    })
  const escaped = groupOf('\\x5c', '\\x5c783543')
  expect(groupOf('\\x4680', '\\x465c783830')).toBe(escaped)
  expect(groupOf('\\x00ff6162', 'not BLOB: \\x00\\xFFab')).toBe(escaped)
  expect(groupOf('\\x610062', '\\x61')).not.toBe(escaped)
})

test('wrong digests of right rows share a group, but wrong rows do not join it', () => {
  const groupOf = (id: string, isQueryOnly: boolean) =>
    getFindingGroup({
      id,
      mismatch: {
        mismatch: 'state',
        code: 'wrong-final-state',
        summary: '',
        facts: { effect: 'changed', isQueryOnly },
      },
      steps: [],
    })
  expect(groupOf('GE-1', true)).toBe(groupOf('GE-2', true))
  expect(groupOf('GE-3', false)).not.toBe(groupOf('GE-1', true))
})

test('closed connections are grouped by the error that preceded them, without its values', () => {
  const closeAfter = (error: string) =>
    getFindingGroup({
      mismatch: { code: 'connection-closed', summary: '', stepIndex: 0 },
      steps: [{ text: 'FROM t' }],
      sighting: { symptom: { lastWords: error } },
    })
  expect(closeAfter('item n: int found')).toBe(closeAfter('item n: float found'))
  expect(closeAfter('type time is no JSON')).toBe(closeAfter('type bytes is no JSON'))
  expect(closeAfter('item n: int found')).not.toBe(closeAfter('year n is out of range'))
})

test('nodes that differ after one kind of batch, or after random functions, are one group', () => {
  const group = (text: string, kind: string, effect = 'changed', mismatch = 'nodes') =>
    getFindingGroup({
      mismatch: { mismatch, code: 'nodes-diverge', summary: '' },
      steps: [{ text }],
      write: { stepIndex: 0, kind, effect },
    })
  const insert = ['SELECT 1; INSERT INTO t VALUES (1)', 'INSERT in a batch', 'missing'] as const
  const update = ['SELECT 1; UPDATE t SET i = 1', 'UPDATE in a batch', 'changed'] as const
  expect(group(...insert)).toBe(group(...update))
  expect(group(...insert, 'state')).not.toBe(group(...update, 'state'))
  expect(group(...insert)).not.toBe(group('BEGIN; INSERT INTO t VALUES (1)', insert[1], 'missing'))
  const call = (name: string) => group(`INSERT INTO t SELECT ${name}`, `INSERT with ${name}`)
  expect(call('random()')).toBe(call('gen_random_uuid()'))
  expect(call('random()')).not.toBe(call('now()'))
})
