import { expect, test } from 'vitest'
import type { Step } from '../../../../src/core/plan.js'
import { statement } from '../../../../src/core/statement.js'
import {
  generateDependencySlices,
  generateStatementSlices,
} from '../../../../src/triage/reduce/plans/slice.js'
import { normalizePlan } from '../../../../src/triage/reduce/plans/tidy.js'

const step = (text: string): Step => {
  const [session = '', sql = ''] = text.split(': ')
  if (sql === 'open' || sql === 'close') return { kind: sql, session }
  return { kind: 'statement', session, statement: statement(sql) }
}
const shown = (steps: readonly Step[] | undefined) =>
  steps?.map((one) => `${one.session}: ${one.kind === 'statement' ? one.statement.sql : one.kind}`)

const STEPS = [
  "a: ATTACH ':memory:' AS ${db:x}",
  'a: CREATE TABLE ${db:x}.main.base (i INT)',
  'a: CREATE TABLE noise (i INT)',
  'b: BEGIN',
  'b: INSERT INTO ${db:x}.main."BASE" VALUES (1)',
  'b: COMMIT',
  'a: CREATE VIEW v AS SELECT * FROM ${db:x}.main.base',
  'b: INSERT INTO noise VALUES (2)',
  'b: SELECT count(*) FROM ${db:x}.main.base',
  'a: FROM v',
].map(step)

test('slices by session and by all sessions, with and without queries and transactions', () => {
  const slices = [...generateDependencySlices(STEPS)].map(shown)
  const own = [0, 1, 6, 9]
  const all = [0, 1, 4, 6, 9]
  const withQueries = [0, 1, 4, 6, 8, 9]
  const withTransactions = [0, 1, 3, 4, 5, 6, 8, 9]
  const pick = (indexes: readonly number[]) => shown(indexes.map((index) => STEPS[index] as Step))
  expect(slices).toEqual([own, all, own, withQueries, own, withTransactions].map(pick))
})

test('slices a COMMIT by the tables that its session used last', () => {
  const steps = [
    'a: CREATE TABLE t (i INT)',
    'b: CREATE TABLE u (i INT)',
    'a: BEGIN',
    'a: INSERT INTO t SELECT 1',
    'a: COMMIT',
  ].map(step)
  expect([...generateDependencySlices(steps)].map(shown)[0]).toEqual([
    'a: CREATE TABLE t (i INT)',
    'a: INSERT INTO t SELECT 1',
    'a: COMMIT',
  ])
})

const BATCHES = [
  'a: CREATE SCHEMA s',
  'a: CREATE TABLE s.t (i INT); CREATE TABLE s.u (i INT); CREATE TABLE s.noise (i INT)',
  'a: BEGIN',
  'a: INSERT INTO s.noise SELECT * FROM s.t',
  'b: BEGIN',
  'a: COMMIT',
  'b: DELETE FROM s.noise; INSERT INTO s.t SELECT * FROM s.u',
  'b: COMMIT',
  'b: SELECT * FROM s.u',
  'a: SELECT * FROM s.t',
].map(step)

test('keeps the batch statements for the tables that the last step reads, and their sources', () => {
  const tables = ['a: CREATE SCHEMA s', 'a: CREATE TABLE s.t (i INT); CREATE TABLE s.u (i INT)']
  const [write, last] = ['b: INSERT INTO s.t SELECT * FROM s.u', 'a: SELECT * FROM s.t']
  expect([...generateStatementSlices(BATCHES)].map(shown)).toEqual([
    [...tables, write, last],
    [...tables, 'b: BEGIN', write, 'b: COMMIT', last],
    [...tables, 'b: BEGIN', write, 'b: COMMIT', 'b: SELECT * FROM s.u', last],
  ])
})

test('slices an end-state mismatch by the table in its summary', () => {
  const [smallest] = generateStatementSlices(BATCHES, 'rows:s.u differs')
  expect(shown(smallest)).toEqual(['a: CREATE SCHEMA s', 'a: CREATE TABLE s.u (i INT)'])
})

test('removes the same statements from the PostgreSQL variant', () => {
  const text = (type: string) => `CREATE TABLE u (i INT); CREATE TABLE t (b ${type})`
  const both = statement(text('BLOB'), { postgres: text('BYTEA') })
  const [smallest] = generateStatementSlices(
    [{ kind: 'statement', session: 'a', statement: both }],
    't',
  )
  expect(smallest).toMatchObject([
    { statement: { sql: 'CREATE TABLE t (b BLOB)', postgres: 'CREATE TABLE t (b BYTEA)' } },
  ])
})

test('keeps a batch whole if its PostgreSQL variant has more statements', () => {
  const sql = 'CREATE TABLE u (i INT); CREATE TABLE t (i INT)'
  const both = statement(sql, { postgres: `SET x = 1; ${sql}` })
  const steps: Step[] = [{ kind: 'statement', session: 'a', statement: both }]
  expect([...generateStatementSlices(steps, 't')][0]).toEqual(steps)
})

test('yields no slices for an empty plan', () =>
  expect([...generateDependencySlices([])]).toEqual([]))

test.each([
  [['a: close', 'a: SELECT 1'], undefined],
  [['a: open', 'a: SELECT 1'], ['a: SELECT 1']],
  [
    ['a: close', 'a: close', 'a: open', 'a: open', 'a: SELECT 1'],
    ['a: close', 'a: open', 'a: SELECT 1'],
  ],
])('tidies the open and close steps in %j', (texts, expected) => {
  const sessions = [
    { name: 'a', node: 'any' as const },
    { name: 'b', node: 'any' as const },
  ]
  const plan = normalizePlan({ sessions, steps: texts.map(step), features: [] })
  expect(shown(plan?.steps)).toEqual(expected)
  if (plan) expect(plan.sessions.map(({ name }) => name)).toEqual(['a'])
})
