import { expect, test } from 'vitest'
import { buildStateMismatch } from '../../../src/compare/state-mismatch.js'
import type { Replica } from '../../../src/core/replicas.js'
import { HARMS, rankHarm, showsDamagedData } from '../../../src/report/harm.js'

const KEY = 'rows:${schema}.t'

function buildState(digest: string, cells?: readonly string[]): Replica {
  const table = cells && { columns: ['c'], rows: cells.map((cell) => [cell]) }
  return {
    node: 'n',
    objects: new Map([[KEY, digest]]),
    tables: new Map(table ? [[KEY, table]] : []),
  }
}

const LONG = 'x'.repeat(500)

test.each([
  ['a row', true, buildState('1 rows a', ['1']), buildState('1 rows b', ['2'])],
  ['a long row', true, buildState('1 rows a', [`${LONG}1`]), buildState('1 rows b', [`${LONG}2`])],
  ['the number of rows', true, buildState('2000 rows a'), buildState('1999 rows b')],
  ['the digest of equal rows', false, buildState('1 rows a', ['1']), buildState('1 rows b', ['1'])],
  ['the digest of an empty table', false, buildState('0 rows '), buildState('0 rows <nil>')],
  ['the digest of unread rows', false, buildState('2000 rows a'), buildState('2000 rows b')],
])('if %s differs, damaged data is %s, and the two sides look different', (_, is, left, right) => {
  const mismatch = buildStateMismatch({ kind: 'state', left, right, keys: [KEY] })
  expect(showsDamagedData({ oracle: 'state', mismatch })).toBe(is)
  expect(mismatch.subject).not.toBe(mismatch.reference)
})

test('a plain read during triage shows the damage that a digest only suggests', () => {
  const [left, right] = [buildState('2000 rows a'), buildState('2000 rows b')]
  const mismatch = buildStateMismatch({ kind: 'state', left, right, keys: [KEY] })
  expect(showsDamagedData({ oracle: 'state', mismatch, write: {} })).toBe(true)
})

test.each([
  ['where-partition', {}, 'Wrong results'],
  ['index-differs-from-scan', {}, 'Wrong results'],
  ['constraint-violated', { isQueryOnly: true }, 'Wrong results'],
  ['constraint-violated', {}, 'Lost or corrupted data'],
  ['internal-error', {}, 'Crashes and hangs'],
])('the harm of %s with %j is: %s', (code, facts, harm) => {
  const mismatch = { mismatch: 'invariant', code, facts, summary: '' }
  expect(HARMS[rankHarm({ oracle: 'any', mismatch })]).toBe(harm)
})

test.each([
  ['"c" TIMESTAMP NULL DEFAULT CURRENT_TIMESTAMP', false],
  ['"c" DATE NULL DEFAULT now()', true],
])('a column that is described as %s is damaged data: %s', (actual, is) => {
  const facts = { variant: 'columns', expected: '"c" TIMESTAMP NULL DEFAULT now()', actual }
  const mismatch = { mismatch: 'state', code: 'wrong-final-state', facts, summary: '' }
  expect(showsDamagedData({ oracle: 'state', mismatch })).toBe(is)
})

test('a digest never names a mismatch that has a plainly different object', () => {
  const add = (state: Replica, sql: string): Replica => ({
    ...state,
    objects: new Map([...state.objects, ['view:${schema}.v', sql]]),
  })
  const [left, right] = [
    add(buildState('9 rows a'), 'FROM t'),
    add(buildState('9 rows b'), 'FROM u'),
  ]
  const mismatch = buildStateMismatch({
    kind: 'state',
    left,
    right,
    keys: [...left.objects.keys()],
  })
  expect(mismatch.facts).toMatchObject({ variant: 'view', name: '${schema}.v' })
})

const misread = (expected: string) => ({
  mismatch: 'value',
  code: 'wrong-value',
  facts: {
    type: 'BOOLEAN',
    cell: { expected, actual: 'not BOOLEAN (psycopg reads False): true' },
    postgresRule: 'value-format' as const,
  },
})

test.each([
  ['Wrong results', { mismatch: 'outcome', code: 'missing-error', subject: '12288 rows' }],
  [
    'Wrong errors or transaction state',
    { mismatch: 'outcome', code: 'missing-error', subject: 'done' },
  ],
  [
    'Crashes and hangs',
    { mismatch: 'protocol', facts: { violation: { code: 'endless-paging' as const } } },
  ],
  ['Wrong results', misread('false')],
  ['Types and formats', misread('true')],
])('a client suffers %s from %j', (harm, given) => {
  expect(HARMS[rankHarm({ oracle: 'differential', mismatch: { summary: '', ...given } })]).toBe(
    harm,
  )
})
