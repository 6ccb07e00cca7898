import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { mismatchesIn } from '../../../src/core/verdict.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { DONE, evidenceOf, failed, integers, type Side } from './evidence.js'

const judge = (reference: Side, subject: Side, statements?: ReturnType<typeof statement>[]) =>
  differential.judge(evidenceOf(reference, subject, statements), duckdb)

const right: Side = {
  answers: [
    { outcomes: [DONE], status: 'T' },
    { outcomes: [integers('1', '2')], status: 'T' },
  ],
}

test('equal histories agree, and the verdict lists what was ignored', () => {
  const turned: Side = {
    answers: [
      right.answers[0] ?? { outcomes: [] },
      { outcomes: [integers('2', '1')], status: 'T' },
    ],
  }
  expect(judge(right, turned)).toEqual({
    kind: 'agree',
    ignored: [
      {
        reason: 'nondeterministic',
        extent: 'cell',
        stepIndex: 1,
        what: 'row order',
        because: 'no total order is known',
      },
    ],
  })
})

test('the mismatch names the first step that differs', () => {
  const wrong: Side = {
    answers: [
      { outcomes: [failed('42P01')], status: 'T' },
      { outcomes: [integers('9')], status: 'T' },
    ],
  }
  expect(judge(right, wrong)).toMatchObject({ kind: 'mismatch', mismatch: 'outcome', stepIndex: 0 })
})

test('a total order is compared', () => {
  const ordered = statement('FROM t ORDER BY i', {
    compare: { rows: 'ordered', because: 'i is the key' },
  })
  const one: Side = { answers: [{ outcomes: [integers('1', '2')] }] }
  const other: Side = { answers: [{ outcomes: [integers('2', '1')] }] }
  expect(judge(one, other, [ordered])).toMatchObject({ kind: 'mismatch', mismatch: 'order' })
  expect(judge(one, one, [ordered]).kind).toBe('agree')
})

test.each([
  ['SELECT current_schema', 'agree'],
  ["SELECT current_setting('search_path')", 'agree'],
  ['SELECT current_schema_id FROM t', 'mismatch'],
])('different rows for %s if the search path may change: %s', (sql, kind) => {
  const answering = (text: string): Side => ({ answers: [{ outcomes: [integers(text)] }] })
  const evidence = evidenceOf(answering('1'), answering('2'), [statement(sql)])
  expect(differential.judge(evidence, { ...duckdb, movesSessions: true }).kind).toBe(kind)
  expect(differential.judge(evidence, duckdb).kind).toBe('mismatch')
})

test('a different transaction status is a mismatch', () => {
  const idle: Side = {
    answers: [
      { outcomes: [DONE], status: 'I' },
      { outcomes: [integers('1', '2')], status: 'T' },
    ],
  }
  expect(judge(right, idle)).toMatchObject({ kind: 'mismatch', mismatch: 'status', stepIndex: 0 })
})

test('a batch is compared statement by statement', () => {
  const both: Side = { answers: [{ outcomes: [DONE, integers('1')] }] }
  const cut: Side = { answers: [{ outcomes: [DONE] }] }
  expect(judge(both, cut)).toMatchObject({ kind: 'mismatch', stepIndex: 0 })
  expect(judge(both, both).kind).toBe('agree')
})

test('a batch that ends with a result that the bindings cannot read is inconclusive', () => {
  const unread: Outcome = { kind: 'error', errorClass: 'not-sent', message: 'why', isUnread: true }
  const whole: Side = { answers: [{ outcomes: [integers('1'), integers('2')] }] }
  const cut: Side = { answers: [{ outcomes: [unread] }] }
  expect(judge(cut, whole)).toMatchObject({ kind: 'inconclusive', because: 'why' })
  expect(judge(whole, cut)).toMatchObject({ kind: 'inconclusive', because: 'why' })
  expect(judge({ answers: [{ outcomes: [unread, integers('3')] }] }, whole).kind).toBe('mismatch')
})

test('an unsupported statement is inconclusive, and independent statements are still compared', () => {
  const refused: Side = {
    answers: [
      { outcomes: [failed('0A000', 'it is not supported')], status: 'T' },
      { outcomes: [integers('9')], status: 'T' },
    ],
  }
  expect(judge(right, refused)).toMatchObject({ kind: 'mismatch', stepIndex: 1 })
  const [first, second] = [refused.answers[0], right.answers[1]]
  expect(judge(right, { answers: [first, second].flatMap((one) => one ?? []) })).toMatchObject({
    kind: 'inconclusive',
    stepIndex: 0,
  })
})

/** Judges statements with the given results of both sides, in one session and outside of transactions. */
function judgeTable(...table: readonly (readonly [sql: string, Outcome, Outcome])[]) {
  const side = (at: 1 | 2): Side => ({ answers: table.map((row) => ({ outcomes: [row[at]] })) })
  const statements = table.map(([sql]) => statement(sql))
  const verdict = judge(side(1), side(2), statements)
  return { verdict, steps: mismatchesIn(verdict).map(({ stepIndex }) => stepIndex) }
}

test('every mismatch is reported, except those that may follow from an earlier one', () => {
  const { verdict, steps } = judgeTable(
    ['SELECT 1', integers('1'), integers('2')],
    ['CREATE TABLE t (i INTEGER)', DONE, failed('42601')],
    ['CREATE TABLE u (i INTEGER)', DONE, DONE],
    ['CREATE VIEW v AS SELECT * FROM t', DONE, failed('42P01')],
    ['SELECT * FROM v', integers('1'), failed('42P01')],
    ['INSERT INTO w SELECT * FROM "T"', DONE, DONE],
    ['SELECT count(*) FROM w', integers('1'), integers('0')],
    ['SELECT * FROM u', integers('1'), integers('2')],
  )
  expect(steps).toEqual([0, 1, 7])
  expect(verdict.ignored).toContainEqual({
    reason: 'masked',
    extent: 'statement',
    stepIndex: 6,
    what: 'the result of a statement',
    because: 'it may follow from the difference at step 2',
  })
})

test('comparison stops after a transaction that failed on only one side', () => {
  const open = { outcomes: [integers('1')], status: 'T' } as const
  const aborted = { outcomes: [failed('22012')], status: 'E' } as const
  const verdict = judge({ answers: [open, open] }, { answers: [aborted, aborted] })
  expect(mismatchesIn(verdict)).toHaveLength(1)
})

test('only the nondeterministic column is ignored, and the verdict names it', () => {
  const pair = (one: string, other: string): Outcome => ({
    kind: 'rows',
    columns: ['seen', 'n'].map((name) => ({ name, type: { kind: 'duckdb', name: 'INTEGER' } })),
    rows: [[one, other]],
  })
  const unrepeated = { answers: [{ stepIndex: 0, answer: 0, columns: [0] }], objects: [] }
  const verdictFor = (subject: Outcome) => {
    const evidence = evidenceOf(
      { answers: [{ outcomes: [pair('1', '5')] }] },
      { answers: [{ outcomes: [subject] }] },
    )
    return differential.judge({ ...evidence, unrepeated }, duckdb)
  }
  expect(verdictFor(pair('2', '5'))).toMatchObject({
    kind: 'agree',
    ignored: [{ what: 'values of column seen' }],
  })
  expect(verdictFor(pair('2', '6'))).toMatchObject({ kind: 'mismatch', mismatch: 'value' })
})

test('a history that ends early is inconclusive', () => {
  expect(judge(right, { answers: right.answers.slice(0, 1) }).kind).toBe('inconclusive')
})

test.each([
  [340, 'inconclusive'],
  [360, 'mismatch'],
] as const)('a statement that ends after %i ms, cancelled after 100', (endsMs, kind) => {
  const cancelled = statement('FROM t', { wire: { cancelAfterMs: 100 } })
  const interrupted = { ...failed('57014'), errorClass: 'interrupt' } as const
  const evidence = evidenceOf(
    { answers: [{ outcomes: [interrupted] }] },
    { answers: [{ outcomes: [integers('1')] }] },
    [cancelled],
  )
  const completedNs = BigInt(endsMs) * 1_000_000n
  const records = evidence.subject.records.map((record) => ({ ...record, completedNs }))
  const subject = { ...evidence.subject, records }
  expect(differential.judge({ ...evidence, subject }, duckdb).kind).toBe(kind)
})

test.each([
  ['SELECT count(*) AS n FROM t', 'mismatch'],
  ['SELECT count(*), max(i) FROM t WHERE i > 1', 'mismatch'],
  ['SELECT count(*) FROM t GROUP BY i', 'inconclusive'],
  ['SELECT count(*) OVER () FROM t', 'inconclusive'],
  ['SELECT count(*) FROM t LIMIT 0', 'inconclusive'],
  ['SELECT i FROM t', 'inconclusive'],
] as const)('%s, canceled and completed without a row: %s', (sql, kind) => {
  const interrupted = { ...failed('57014'), errorClass: 'interrupt' } as const
  const cancelled = statement(sql, { wire: { cancelAfterMs: 100 } })
  const [left, right] = [interrupted, integers()].map(
    (one): Side => ({ answers: [{ outcomes: [one] }] }),
  )
  expect(left && right && judge(left, right, [cancelled]).kind).toBe(kind)
})

test('a missing table may share its SQLSTATE with a missing name, but not with a key violation', () => {
  const wrong = (errorClass: 'catalog' | 'binder' | 'constraint') =>
    ({ kind: 'error', errorClass, message: 'no' }) as const
  const two = (second: 'binder' | 'constraint'): Side => ({
    answers: [{ outcomes: [wrong('catalog')] }, { outcomes: [wrong(second)] }],
  })
  const same: Side = {
    answers: [{ outcomes: [failed('P0001')] }, { outcomes: [failed('P0001')] }],
  }
  expect(judge(two('binder'), same).kind).toBe('agree')
  expect(judge(two('constraint'), same)).toMatchObject({
    mismatch: 'error-class',
    stepIndex: 1,
    summary: 'errors of different classes share one SQLSTATE: P0001 for catalog and constraint',
  })
})

test('a file that only the reference could write may be missing for any later statement', () => {
  const after = (copy: string) =>
    judgeTable([copy, DONE, failed('0A000')], ["FROM 't*.csv'", integers('1'), failed('58030')])
  expect(after("COPY t TO 't.csv'").steps).toEqual([0])
  expect(after("/* nightly */ COPY t TO 't.csv'").steps).toEqual([0])
  expect(after("COPY t FROM 't.csv'").steps).toEqual([0, 1])
})

test.each([
  ['t', [0]],
  ['u', [0, 2]],
])(
  'after the subject fails to create t, one SQLSTATE for errors on %s gives mismatches at %j',
  (table, steps) => {
    const wrong = (errorClass: 'catalog' | 'constraint') =>
      ({ kind: 'error', errorClass, message: 'no' }) as const
    expect(
      judgeTable(
        ['CREATE TABLE t (i INT NOT NULL)', DONE, failed('0A000')],
        [`SELECT f(i) FROM ${table}`, wrong('catalog'), failed('P0001')],
        [`INSERT INTO ${table} VALUES (NULL)`, wrong('constraint'), failed('P0001')],
      ).steps,
    ).toEqual(steps)
  },
)

test('a difference in a transaction excuses checkpoints only until that transaction ends', () => {
  const steps = [
    ['a', 'BEGIN', 'T', DONE],
    ['a', 'DELETE FROM t', 'T', failed('42P01')],
    ['b', 'SELECT 1', 'I', DONE],
    ['b', 'CHECKPOINT', 'I', failed('25000')],
    ['a', 'COMMIT', 'I', DONE],
    ['b', 'CHECKPOINT', 'I', failed('25000')],
    ['a', 'BEGIN', 'T', DONE],
    ['b', 'CHECKPOINT', 'I', failed('25000')],
    ['a', 'DELETE FROM u', 'T', failed('42P01')],
    ['b', 'CHECKPOINT', 'I', failed('25000')],
  ] as const
  const verdict = judge(
    { answers: steps.map(([session, , status]) => ({ session, status, outcomes: [DONE] })) },
    { answers: steps.map(([session, , status, one]) => ({ session, status, outcomes: [one] })) },
    steps.map(([, sql]) => statement(sql)),
  )
  expect(mismatchesIn(verdict).map(({ stepIndex }) => stepIndex)).toEqual([1, 5, 7, 8])
})
