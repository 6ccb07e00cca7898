import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { isolation } from '../../../../../oracles/isolation/isolation.js'
import { checkTrial } from '../../../../../src/commands/check/expectations/check-trial.js'
import { compareResults } from '../../../../../src/commands/check/expectations/compare.js'
import {
  type Expectations,
  recordExpectations,
} from '../../../../../src/commands/check/expectations/expectation.js'
import type { CheckedRun } from '../../../../../src/commands/check/expectations/run-checks.js'
import { OldBugs } from '../../../../../src/commands/check/expectations/still-regresses.js'
import type { Outcome } from '../../../../../src/core/outcome.js'
import { statement } from '../../../../../src/core/statement.js'
import { type Mismatch, type MismatchKind, verdictOf } from '../../../../../src/core/verdict.js'
import { generic } from '../../../../../src/targets/profile/generic.js'
import { DONE, evidenceOf, failed, integers, stateOf } from '../../../oracles/evidence.js'
import { checkEvidence, checkStatement, table } from './results.js'

function listChanges(
  before: readonly CheckedRun[],
  now: CheckedRun,
  convert = (all: Expectations) => all,
) {
  const expectations = recordExpectations(before.map(({ results }) => results))
  return compareResults(convert(expectations), now.results).map(
    ({ kind, name }) => `${kind} ${name}`,
  )
}

const pairs = (a: number, b: number, c: number, d: number) =>
  table([
    [a, b],
    [c, d],
  ])
const RIGHT = pairs(1, 10, 2, 20)
const ONE_WRONG = pairs(1, 11, 2, 20)
const LOST: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' }
const HUNG: Outcome = { kind: 'unknown', reason: 'timeout', detail: 'no answer' }
const retype = (rows: typeof RIGHT) => ({
  ...rows,
  columns: table([], ['INTEGER', 'BIGINT']).columns,
})
const withRows = (...more: number[][]) => table([[1, 10], [2, 20], ...more])
const widen = (rows: typeof RIGHT): Outcome => ({
  ...rows,
  columns: [{ name: 'extra', type: { kind: 'duckdb', name: 'INTEGER' } }, ...rows.columns],
  rows: rows.rows.map((row) => ['0', ...row]),
})

test.each<[string, Outcome, Outcome, string[]]>([
  ['the same wrong cell', ONE_WRONG, ONE_WRONG, []],
  ['the same rows in a different order', ONE_WRONG, pairs(2, 20, 1, 11), []],
  ['a neighbor in the row', ONE_WRONG, pairs(0, 11, 2, 20), ['regression value:1']],
  ['a neighbor in the column', ONE_WRONG, pairs(1, 11, 2, 21), ['regression value:2']],
  ['a fix and a regression in one column', ONE_WRONG, pairs(1, 10, 2, 21), ['regression value:2']],
  ['a value under a wrong type', retype(RIGHT), retype(ONE_WRONG), ['regression value:2']],
  ['a tag beside a wrong value', ONE_WRONG, { ...ONE_WRONG, tag: 'UPDATE' }, ['regression tag']],
  ['a tag that is no longer sent', RIGHT, { ...RIGHT, tag: undefined }, ['regression tag']],
  ['swapped cells', RIGHT, pairs(1, 20, 2, 10), ['regression rows']],
  ['a fix', ONE_WRONG, RIGHT, ['fixed value:2']],
  ['a different wrong value', ONE_WRONG, pairs(1, 12, 2, 20), ['regression value:2']],
  ['a partial fix', pairs(1, 11, 2, 21), ONE_WRONG, ['fixed value:2']],
  [
    'a partial fix beside a new wrong value',
    pairs(1, 11, 2, 21),
    pairs(1, 12, 2, 20),
    ['regression value:2'],
  ],
  [
    'even more rows',
    withRows([3, 30]),
    withRows([3, 30], [4, 40]),
    ['regression row-count', 'regression other:extra-rows'],
  ],
  ['a wrong value beside an extra column', widen(RIGHT), widen(ONE_WRONG), ['regression value:2']],
  [
    'an error that becomes a wrong type',
    failed('XX000'),
    retype(RIGHT),
    ['fixed succeeds', 'changed type:2'],
  ],
  ['a reworded error', failed('XX000', 'no'), failed('XX000', 'never'), ['changed succeeds']],
  [
    'an error that becomes internal',
    failed('42601'),
    { kind: 'error', errorClass: 'internal', message: 'bug' },
    ['regression succeeds'],
  ],
  [
    'an error that becomes wrong data',
    failed('XX000'),
    ONE_WRONG,
    ['fixed succeeds', 'regression value:2'],
  ],
  ['different ids in an error', failed('XX000', 'id 7 is bad'), failed('XX000', 'id 9 is bad'), []],
])('%s', (_, before, now, changes) => {
  expect(listChanges([checkStatement(RIGHT, before)], checkStatement(RIGHT, now))).toEqual(changes)
})

test.each<[string, Outcome, Outcome, string]>([
  ['a clean rejection of what worked', RIGHT, failed('0A000', 'not supported'), 'succeeds'],
  ['a crash instead of an error', failed('XX000'), LOST, 'no-crash'],
  ['a hang instead of a crash', LOST, HUNG, 'no-hang'],
])('%s is a regression', (_, before, now, name) => {
  expect(listChanges([checkStatement(RIGHT, before)], checkStatement(RIGHT, now))).toContain(
    `regression ${name}`,
  )
})

test('a wrong value does not excuse a wrong order', () => {
  const sorted = (actual: Outcome) =>
    checkStatement(RIGHT, actual, 'SELECT c0, c1 FROM t ORDER BY c0, c1')
  expect(listChanges([sorted(ONE_WRONG)], sorted(pairs(2, 20, 1, 11)))).toEqual([
    'regression order:except-2',
  ])
})

test('an unstable cell may pass or fail, and its neighbors must still pass', () => {
  const runs = [RIGHT, ONE_WRONG].map((actual) => checkStatement(RIGHT, actual))
  expect(runs.map((run) => listChanges(runs, run))).toEqual([[], []])
  expect(listChanges(runs, checkStatement(RIGHT, pairs(1, 10, 2, 21)))).toEqual([
    'regression value:2',
  ])
})

test('one wrong object of the final state does not excuse another', () => {
  const side = (t: string, u: string) => ({
    answers: [{ outcomes: [DONE] }],
    state: [stateOf('n', { 'rows:t': t, 'rows:u': u })],
  })
  const run = (t: string, u: string) => checkEvidence(evidenceOf(side('a', 'b'), side(t, u)))
  expect(listChanges([run('x', 'b')], run('x', 'y'))).toEqual(['regression object:rows:u'])
  expect(listChanges([run('x', 'b')], run('z', 'b'))).toEqual(['regression object:rows:t'])
})

test('concurrent cases are compared by oracle and anomaly type', () => {
  const run = (stepIndex: number, ...kinds: MismatchKind[]) => {
    const { evidence } = checkStatement(RIGHT, ONE_WRONG).trial
    const concurrent = { plan: evidence.plan, clients: [], positions: [], leftOut: [] }
    const texts = {
      summary: `at ${stepIndex}`,
      reference: '',
      subject: `${stepIndex}`,
      ignored: [],
    }
    const verdict = verdictOf(
      kinds.map((mismatch) => ({ kind: 'mismatch', mismatch, stepIndex, ...texts })),
    )
    const trial = {
      evidence: { ...evidence, concurrent },
      verdicts: [{ oracle: isolation, verdict }],
    }
    return { trial, results: checkTrial(trial, generic) }
  }
  const before = [run(1, 'stale-read')]
  expect(listChanges(before, run(7, 'stale-read'))).toEqual([])
  expect(listChanges(before, run(7, 'stale-read', 'invariant'))).toEqual([
    'regression invariant/invariant',
  ])
  expect(listChanges(before, run(7, 'lost-commit'))).toContain('regression lost-commit/lost-commit')
  expect(listChanges(before, run(7, 'invariant'))).toEqual([
    'fixed stale-read/stale-read',
    'regression invariant/invariant',
  ])
})

test('a result regresses exactly if a cell that was right is now wrong', async () => {
  const cells = fc.subarray([0, 1, 2, 3, 4, 5, 6, 7])
  const order = fc.shuffledSubarray([0, 2, 4, 6], { minLength: 4 })
  const build = (wrong: number[], rows: number[]) =>
    table(
      rows.map((row) => [row, row + 1].map((cell) => (wrong.includes(cell) ? cell + 100 : cell))),
    )
  await fc.assert(
    fc.property(cells, cells, order, order, (before, now, one, other) => {
      const changes = listChanges(
        [checkStatement(build([], one), build(before, other))],
        checkStatement(build([], other), build(now, one)),
      )
      expect(changes.some((change) => change.startsWith('regression'))).toBe(
        now.some((cell) => !before.includes(cell)),
      )
    }),
  )
})

test('an unstable check excuses only its recorded symptom', () => {
  const runs = [RIGHT, ONE_WRONG].map((actual) => checkStatement(RIGHT, actual))
  expect(listChanges(runs, checkStatement(RIGHT, pairs(1, 12, 2, 20)))).toEqual([])
  expect(listChanges(runs, checkStatement(RIGHT, pairs(1, -10, 2, 20)))).toEqual([
    'regression value:2',
  ])
})

test('a regression names the SQLSTATE that was recorded', () => {
  const run = (sqlstate: string) =>
    checkStatement(
      { kind: 'error', errorClass: 'constraint', message: 'duplicate' },
      failed(sqlstate),
    ).results
  const [change] = compareResults(recordExpectations([run('23505')]), run('42000'))
  expect(change?.result?.failure?.mismatch.facts?.previous).toBe('SQLSTATE 23505')
})

test('reduction rejects a candidate that only shows an old bug', () => {
  const find = (value: string, sql: string) => {
    const { results, trial } = checkStatement(integers(value), integers(null), sql)
    return [results.get('step 1 value:1')?.failure?.mismatch as Mismatch, trial.evidence] as const
  }
  const [original, sameValues] = [find('5', 'SELECT f(5)'), find('5', 'SELECT 5')]
  const oldBugs = new OldBugs(generic)
  const stillRegresses = oldBugs.createStillRegresses(...original)
  expect(stillRegresses(...sameValues, generic)).toBe(true)
  expect(stillRegresses(...find('0', 'SELECT 0'), generic)).toBe(false)
  oldBugs.add(...sameValues)
  expect(stillRegresses(...sameValues, generic)).toBe(false)
  expect(stillRegresses(...original, generic)).toBe(true)
})

test.each<[number[], number[], string[]]>([
  [[1, 2, 3, 4], [1, 2, 3, 4], []],
  [[1, 2, 3, 4], [4, 3, 2, 1], ['regression other:wrong-order']],
  [[1, 2], [2, 1], ['regression other:wrong-order']],
  [[1, 2, 3, 4], [1, 2, 3, 9], ['regression other:extra-rows']],
  [[1, 1, 2, 3], [1, 2, 3, 3], ['regression other:extra-rows']],
])('a recorded wrong row count excuses nothing else: %j, then %j', (before, now, changes) => {
  const column = (values: number[]) =>
    table(
      values.map((one) => [one]),
      ['INTEGER'],
    )
  for (const limit of ['', ' LIMIT 3']) {
    const check = (values: number[]) =>
      checkStatement(column([1, 2, 3]), column(values), `SELECT c0 FROM t ORDER BY c0${limit}`)
    expect(listChanges([check(before)], check(now))).toEqual(changes)
  }
})

test('a surplus result set masks no count, and its fix exposes no regression', () => {
  const write = (actual: Outcome) =>
    checkStatement({ kind: 'done', affected: 5 }, actual, 'DELETE FROM t')
  const surplus = (count: number) => write({ ...table([[5, 5]]), tag: undefined, count })
  expect(listChanges([surplus(5)], surplus(1))).toEqual(['regression tag-count'])
  expect(listChanges([surplus(1)], write(DONE))).toEqual(['fixed outcome'])
})

test('a failure that a regression keeps from executing is not fixed', () => {
  const before = checkStatement(RIGHT, RIGHT)
  const old = { section: 'step 1', name: 'other:format-1', status: 'fail' } as const
  const withOld = (all: Expectations) => new Map([...all, ['step 1 other:format-1', old]])
  expect(listChanges([before], before, withOld)).toEqual(['fixed other:format-1'])
  expect(listChanges([before], checkStatement(RIGHT, DONE), withOld)).not.toContain(
    'fixed other:format-1',
  )
})

test('an ATTACH may have any tag but that of another command, also behind a surplus result set', () => {
  const attach = (actual: Outcome) => checkStatement(DONE, actual, "ATTACH ':memory:' AS a")
  const plain = (tag: string) => attach({ kind: 'done', affected: 1, tag })
  const surplus = (tag: string) => attach({ ...table([[5, 5]]), tag })
  expect(listChanges([plain('ATTACH')], plain('OK'))).toEqual([])
  expect(listChanges([plain('ATTACH')], plain('SELECT'))).toEqual(['regression other:tag'])
  expect(listChanges([surplus('OK')], surplus('UPDATE'))).toEqual(['regression other:tag'])
})

test('a batch that gets all of its responses again is fixed', () => {
  const batch = (...outcomes: Outcome[]) =>
    checkEvidence(
      evidenceOf({ answers: [{ outcomes: [DONE, DONE] }] }, { answers: [{ outcomes }] }, [
        statement('CREATE TABLE t (i INTEGER); DROP TABLE t'),
      ]),
    )
  expect(listChanges([batch(DONE)], batch(DONE, DONE))).toContain('fixed other:missing-results')
  expect(listChanges([batch(DONE)], batch(DONE))).toEqual([])
})
