import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { wire } from '../../../oracles/wire/wire.js'
import type { Evidence } from '../../../src/core/history.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { type Statement, statement } from '../../../src/core/statement.js'
import {
  type MismatchKind,
  mismatchesIn,
  type Oracle,
  verdictOf,
} from '../../../src/core/verdict.js'
import { skeleton } from '../../../src/sql/skeleton.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { ignoreDifferences } from '../../../src/triage/confirm/focus-oracle.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { listCaseDifferences } from '../../../src/triage/group/differences.js'
import { buildDifferenceKey } from '../../../src/triage/key/key.js'
import { buildDifferencePattern } from '../../../src/triage/key/symptom.js'
import { DONE, evidenceOf, failed, integers } from '../oracles/evidence.js'
import { accepted } from './accepted.js'

function look(evidence: Evidence, matches: readonly string[], oracles: readonly Oracle[]) {
  const known = new KnownDifferences(matches.map((match, index) => accepted(match, `k${index}`)))
  const verdicts = oracles.map((oracle) => ({ oracle, verdict: oracle.judge(evidence, duckdb) }))
  const { all, blockedAt } = listCaseDifferences({ evidence, verdicts }, duckdb, known)
  const told = all.map(({ known: by, mismatch, oracle }) =>
    [by?.name ?? 'open', oracle.name, mismatch.mismatch, mismatch.stepIndex].join(' '),
  )
  return {
    hits: told.filter((one) => !one.startsWith('open')),
    unknown: told.find((one) => one.startsWith('open'))?.slice('open '.length),
    blockedAt,
  }
}

/** A result of these columns, `name TYPE`, with one row. */
function row(columns: readonly string[], cells: readonly string[], tag?: string): Outcome {
  const split = columns.map((column) => column.split(' '))
  return {
    kind: 'rows',
    columns: split.map(([name = '', type = '']) => ({
      name,
      type: { kind: 'duckdb', name: type },
    })),
    rows: [cells],
    ...(tag && { tag }),
  }
}

const READ = statement('SELECT i FROM t')
const WRITE = statement('DELETE FROM t')
const BEHIND = statement('SELECT i FROM t WHERE i > 1')

/** Builds two steps: the first has the given results, and the second has a wrong value. */
function twoSteps(one: Statement, reference: Outcome, subject: Outcome): Evidence {
  const side = (first: Outcome, value: string) => ({
    answers: [{ outcomes: [first] }, { outcomes: [integers(value)] }],
  })
  return evidenceOf(side(reference, '1'), side(subject, '2'), [one, BEHIND])
}

const skeletonOf = { read: skeleton(READ.sql), write: skeleton(WRITE.sql) }

test.each<[string, Statement, Outcome, Outcome, string]>([
  ['column-names', READ, row(['a INTEGER'], ['1']), row(['b INTEGER'], ['1']), 'read'],
  ['type', READ, row(['a INTEGER'], ['1']), row(['a BIGINT'], ['1']), 'read'],
  ['value', READ, integers('1'), integers('2'), 'read'],
  ['row-count', READ, integers('1'), integers('1', '1'), 'read'],
  ['tag', READ, row(['a INTEGER'], ['1'], 'SELECT'), row(['a INTEGER'], ['1'], 'DELETE'), 'read'],
  ['outcome', READ, integers('1'), failed('42601'), 'read'],
  ['protocol', READ, integers('1'), { kind: 'violation', what: 'too long', hex: '00' }, 'read'],
])('the next mismatch is found after a known %s', (kind, one, reference, subject) => {
  const evidence = twoSteps(one, reference, subject)
  const match = `kind=${kind} skeleton="${skeletonOf.read}"`
  expect(look(evidence, [match], [differential])).toEqual({
    hits: [`k0 differential ${kind} 0`],
    unknown: 'differential value 1',
    blockedAt: undefined,
  })
  expect(look(evidence, [], [differential]).unknown).toBe(`differential ${kind} 0`)
})

test.each<[string, Outcome, Outcome]>([
  ['affected-rows', DONE, { kind: 'done', affected: 2 }],
  ['outcome', DONE, failed('42601')],
])('a mismatch after a known %s of a write may follow from it', (kind, reference, subject) => {
  const evidence = twoSteps(WRITE, reference, subject)
  const match = `kind=${kind} skeleton="${skeletonOf.write}"`
  expect(look(evidence, [match], [differential])).toMatchObject({
    unknown: undefined,
    blockedAt: 0,
  })
})

test('a known wrong type does not hide a wrong value, and a converted value is not a mismatch', () => {
  const types = `kind=type skeleton="${skeletonOf.read}" types="DATE, DECIMAL(9,2)" shows=`
  const both = ['date', 'decimal'].map((of) =>
    of === 'date' ? `${types}"DATE became TIMESTAMP"` : `${types}"DECIMAL(9,2) became DOUBLE"`,
  )
  const seen = (cells: readonly string[]) => {
    const right = row(['d DATE', 'n DECIMAL(9,2)'], ['2024-02-29', '1.50'])
    const told = row(['d TIMESTAMP', 'n DOUBLE'], cells)
    const answers = (outcome: Outcome) => ({ answers: [{ outcomes: [outcome] }] })
    return look(evidenceOf(answers(right), answers(told), [READ]), both, [differential])
  }
  const hits = ['k0 differential type 0', 'k1 differential type 0']
  expect(seen(['2024-02-29 00:00:00.000000', '1.5'])).toMatchObject({ hits, unknown: undefined })
  expect(seen(['2024-02-28 00:00:00.000000', '1.5'])).toMatchObject({
    hits,
    unknown: 'differential value 0',
  })
  expect(seen(['2024-02-29 00:00:00.000000', '1.51'])).toMatchObject({
    hits,
    unknown: 'differential value 0',
  })
})

test.each([
  ['a different skeleton', 'kind=value skeleton="SELECT i1, i2 FROM i3"'],
  ['a different kind', 'kind=type,order skeleton="SELECT i1 FROM i2"'],
  ['a different oracle', 'oracle=wire kind=value skeleton="SELECT i1 FROM i2"'],
  ['a different type', 'kind=value skeleton="SELECT i1 FROM i2" types="BIGINT"'],
])('%s is not covered', (_, match) => {
  const evidence = twoSteps(READ, integers('1'), integers('2'))
  expect(look(evidence, [match], [differential])).toMatchObject({
    hits: [],
    unknown: 'differential value 0',
  })
})

test('a known error covers any message of its class, but no other class', () => {
  const error = (errorClass: 'binder' | 'catalog', message: string): Outcome => ({
    kind: 'error',
    errorClass,
    message,
  })
  const match =
    'kind=outcome skeleton="SELECT i1 FROM i2" shows="error binder where rows was right"'
  const evidence = (told: Outcome) => twoSteps(READ, integers('1'), told)
  const seen = (told: Outcome) => look(evidence(told), [match], [differential]).hits.length
  expect([
    seen(error('binder', 'a')),
    seen(error('binder', 'b')),
    seen(error('catalog', 'a')),
  ]).toEqual([1, 1, 0])
})

test('only the values with the known symptom are masked in a result', () => {
  const columns = ['a VARCHAR', 'b VARCHAR']
  const several = (...rows: readonly (readonly (string | null)[])[]): Outcome => ({
    ...(row(columns, []) as Extract<Outcome, { kind: 'rows' }>),
    rows,
  })
  const seen = (...told: readonly (readonly (string | null)[])[]) => {
    const right = several(['', 'x'], ['', 'y'], ['z', ''])
    const answers = (outcome: Outcome) => ({ answers: [{ outcomes: [outcome] }] })
    const evidence = evidenceOf(answers(right), answers(several(...told)), [READ])
    const match = `kind=value skeleton="${skeletonOf.read}" shows="${shows}"`
    return look(evidence, [match], [differential])
  }
  const shows = 'VARCHAR: empty became NULL'
  const hits = ['k0 differential value 0']
  expect(seen([null, 'x'], [null, 'y'], ['z', null])).toMatchObject({ hits, unknown: undefined })
  expect(seen(['z', null], [null, 'y'], [null, 'x'])).toMatchObject({ hits, unknown: undefined })
  expect(seen([null, 'x'], [null, 'wrong'], ['z', null])).toMatchObject({
    hits,
    unknown: 'differential value 0',
  })
})

test('a known bug of one protocol mode covers both oracles, but not a different kind of mismatch', () => {
  const ways = (['simple', 'extended', 'prepared'] as const).map((delivery) =>
    statement('SELECT i FROM t', { delivery, same: 'q' }),
  )
  const told = (...outcomes: readonly Outcome[]) =>
    evidenceOf(
      { answers: ways.map(() => ({ outcomes: [integers('1')] })) },
      { answers: [integers('2'), ...outcomes].map((one) => ({ outcomes: [one] })) },
      ways,
    )
  const match = 'oracle=differential kind=value skeleton="SELECT i1 FROM i2"'
  expect(look(told(integers('1'), integers('1')), [match], [differential, wire])).toEqual({
    hits: ['k0 differential value 0'],
    unknown: undefined,
    blockedAt: undefined,
  })
  expect(look(told(integers('1'), integers('1', '1')), [match], [differential, wire]).unknown).toBe(
    'differential row-count 2',
  )
  expect(look(told(integers('2'), integers('1')), [match], [differential, wire])).toMatchObject({
    hits: ['k0 differential value 0', 'k0 differential value 1'],
    unknown: undefined,
  })
})

test('a result in the wrong format is not also reported as a mismatch between protocol modes', () => {
  const ways = (['simple', 'extended'] as const).map((delivery) =>
    statement('SELECT i FROM t', { delivery, same: 'q' }),
  )
  const sent = (format?: 'binary'): Outcome => ({
    kind: 'rows',
    columns: [{ name: 'i', type: { kind: 'pg', oid: 23, modifier: -1, format } }],
    rows: [['1']],
  })
  const evidence = evidenceOf(
    { answers: ways.map(() => ({ outcomes: [row(['i INTEGER'], ['1'])] })) },
    { answers: [sent(), sent('binary')].map((one) => ({ outcomes: [one] })) },
    ways,
  )
  expect(wire.judge(evidence, duckdb)).toMatchObject({ mismatch: 'value' })
  const match = 'oracle=differential kind=protocol skeleton="SELECT i1 FROM i2"'
  expect(look(evidence, [match], [differential, wire])).toMatchObject({
    hits: ['k0 differential protocol 1'],
    unknown: undefined,
  })
})

test('a binary column with the OID 0 is reported as a wrong type, and not also as a wrong value', () => {
  const told: Outcome = {
    kind: 'rows',
    columns: [{ name: 'v', type: { kind: 'pg', oid: 0, modifier: -1, format: 'binary' } }],
    rows: [['\0\0\0\x07']],
  }
  const side = (one: Outcome) => ({ answers: [{ outcomes: [one] }] })
  const evidence = evidenceOf(side(row(['v INTEGER'], ['7'])), side(told), [READ])
  const verdicts = [{ oracle: differential, verdict: differential.judge(evidence, duckdb) }]
  const { all } = listCaseDifferences({ evidence, verdicts }, duckdb, new KnownDifferences([]))
  expect(all.map(({ key }) => key.kind)).toEqual(['type'])
})

test('a read is skipped only if known differences cover all of its possible mismatches', () => {
  const sql = ['SELECT 1 AS i', 'DELETE FROM t', 'SELECT 2 AS j', 'SELECT max(i) FROM t']
  const steps = sql.map(
    (one) => ({ kind: 'statement', session: 'a', statement: statement(one) }) as const,
  )
  const plan = { sessions: [{ name: 'a', node: 'any' }], steps, features: [] } as const
  const left = (match: string) => {
    const { plan: shorter, notSent } = new KnownDifferences([accepted(match)]).withoutKnownReads(
      plan,
    )
    const texts = shorter.steps.map((step) => step.kind === 'statement' && step.statement.sql)
    return [texts, notSent.map(({ count }) => count)]
  }
  const shape = `skeleton="${skeleton('SELECT 3 AS k')}"`
  expect(left(`kind=any ${shape}`)).toEqual([[sql[1], sql[3]], [2]])
  expect(left(`kind=crash ${shape}`)).toEqual([[sql[1], sql[3]], [2]])
  for (const match of [
    `kind=value ${shape}`,
    `kind=any types="INTEGER" ${shape}`,
    `oracle=wire kind=any ${shape}`,
    'kind=any skeleton="DELETE FROM i1"',
  ]) {
    expect(left(match)).toEqual([sql, []])
  }
})

test('the oracle reports the sought mismatch first if the earlier ones are masked', async () => {
  const cell = fc.constantFrom('1', '-1', '7', '9')
  const oneAnswer = fc.record({
    cells: fc.tuple(cell, cell),
    column: fc.constantFrom('b BIGINT', 'b HUGEINT', 'c BIGINT'),
    tag: fc.constantFrom('SELECT', 'DELETE'),
  })
  const answers = fc.array(oneAnswer, { minLength: 1, maxLength: 3 })
  const sql = fc.constantFrom('SELECT a, b FROM t', 'UPDATE t SET a = 1 RETURNING a, b')
  const answer = ({ cells = ['1', '1'], column = 'b BIGINT', tag = 'SELECT' }) =>
    row(['a INTEGER', column], cells, tag)
  const property = fc.property(fc.array(fc.record({ sql, answers }), { maxLength: 4 }), (steps) => {
    const side = (of: typeof answer) => ({
      answers: steps.map((step) => ({ outcomes: step.answers.map(of) })),
    })
    const texts = steps.map((step) => statement(step.answers.map(() => step.sql).join('; ')))
    const right = side(() => answer({}))
    const evidence = evidenceOf(right, side(answer), texts)
    const verdicts = [{ oracle: differential, verdict: differential.judge(evidence, duckdb) }]
    const { all } = listCaseDifferences({ evidence, verdicts }, duckdb)
    for (const [at, one] of all.entries()) {
      const oracle = ignoreDifferences(differential, all.slice(0, at), one)
      const [found] = mismatchesIn(oracle.judge(evidence, duckdb))
      const key = found && buildDifferenceKey(oracle.name, found, { evidence, types: duckdb.types })
      expect(key?.shows).toBe(one.key.shows)
    }
  })
  await fc.assert(property)
})

test('each wrong value in a row can be investigated separately', () => {
  const columns = ['a TIMESTAMP', 'b INTEGER', 'c BOOLEAN', 'd DOUBLE']
  const right = ['infinity', '1', 'true', '0.1']
  const wrong = ['2262-04-11 23:47:16.854775', '-1', 'false', '0.10000000149011612']
  const side = (cells: readonly string[]) => ({ answers: [{ outcomes: [row(columns, cells)] }] })
  const evidence = evidenceOf(side(right), side(wrong), [READ])
  const verdict = differential.judge(evidence, duckdb)
  const trial = { evidence, verdicts: [{ oracle: differential, verdict }] }
  const { all } = listCaseDifferences(trial, duckdb, new KnownDifferences([]))
  expect(all).toHaveLength(columns.length)
  const seen = all.map((one, at) => {
    const { key } = one
    const alone = ignoreDifferences(differential, all.slice(0, at), one).judge(evidence, duckdb)
    const [found] = mismatchesIn(alone)
    return (
      found &&
      buildDifferenceKey(differential.name, found, { evidence, types: duckdb.types }).shows ===
        key.shows
    )
  })
  expect(seen).toEqual(columns.map(() => true))
})

test('the symptom of a wrong value does not include earlier wrong values', () => {
  const columns = ['a BOOLEAN', 'b INTEGER']
  const side = (...cells: readonly string[]) => ({ answers: [{ outcomes: [row(columns, cells)] }] })
  const evidence = evidenceOf(side('true', '1'), side('false', '-1'), [READ])
  const trial = {
    evidence,
    verdicts: [{ oracle: differential, verdict: differential.judge(evidence, duckdb) }],
  }
  const { all } = listCaseDifferences(trial, duckdb, new KnownDifferences([]))
  const patterns = all.map(({ mismatch }) => buildDifferencePattern(evidence, mismatch).type)
  expect(patterns).toEqual(['BOOLEAN', 'INTEGER'])
})

test('a known broken rule does not hide the next one, and a new one stands for the rest', () => {
  const broken = ['A', 'B', 'C'].map(
    (summary) =>
      ({
        kind: 'mismatch',
        mismatch: 'invariant',
        stepIndex: undefined,
        summary,
        reference: '',
        subject: '',
        ignored: [],
      }) as const,
  )
  const oracle = { name: 'rules', summary: '', askInPlan: () => [], judge: () => verdictOf(broken) }
  const trial = {
    evidence: twoSteps(READ, DONE, DONE),
    verdicts: [{ oracle, verdict: oracle.judge() }],
  }
  const { all } = listCaseDifferences(
    trial,
    duckdb,
    new KnownDifferences([accepted('kind=invariant skeleton=any shows="A"')]),
  )
  expect(all.map(({ key, known }) => [key.shows, known !== undefined])).toEqual([
    ['A', true],
    ['B', false],
  ])
})

test.each([0, undefined])('a milder mismatch at step %s does not hide lost writes', (stepIndex) => {
  const evidence = twoSteps(WRITE, DONE, DONE)
  const report = (name: string, mismatch: MismatchKind, at: number | undefined): Oracle => ({
    name,
    summary: '',
    judgesSubjectAlone: true,
    judge: () => ({
      kind: 'mismatch',
      mismatch,
      stepIndex: at,
      summary: name,
      reference: '',
      subject: '',
      ignored: [],
    }),
  })
  const oracles = [
    report('milder', 'stray-commit', stepIndex),
    report('lost', 'lost-commit', undefined),
    report('also lost', 'lost-commit', undefined),
  ]
  const verdicts = oracles.map((oracle) => ({ oracle, verdict: oracle.judge(evidence, duckdb) }))
  const { all } = listCaseDifferences({ evidence, verdicts }, duckdb)
  expect(all.map(({ oracle }) => oracle.name)).toEqual(['milder', 'lost'])
})
