import { expect, test } from 'vitest'
import { type Driver, statementsOf } from '../../../../src/core/plan.js'
import { type Statement, statement } from '../../../../src/core/statement.js'
import { duckdbGrammar } from '../../../../src/targets/duckdb/grammar.js'
import { reduceWhile } from './reduce-while.js'

const UNLIMITED = { maxExecutions: 100_000, shouldStop: () => false }
const BOTH = statement('BEGIN; CHECKPOINT; COMMIT', { postgres: 'BEGIN; VACUUM; COMMIT' })

async function smallest(fails: (one: Statement) => boolean, driver?: Driver) {
  const plan = {
    sessions: [{ name: 'a', node: 'any', driver }],
    steps: [{ kind: 'statement', session: 'a', statement: BOTH }],
    features: [],
  } as const
  const { case: reduced } = await reduceWhile(
    { header: {}, plan },
    async (candidate) => statementsOf(candidate.plan).some(fails),
    UNLIMITED,
  )
  return statementsOf(reduced.plan).map(({ sql, postgres }) => [sql, postgres])
}

const checkpoints = ({ sql }: Statement) => sql.includes('CHECKPOINT')

test('drops an irrelevant PostgreSQL variant and then shortens the statement', async () => {
  expect(await smallest(checkpoints)).toEqual([['CHECKPOINT', undefined]])
})

test('keeps the PostgreSQL variant if the failure needs it or a driver sends it', async () => {
  const whole = [[BOTH.sql, BOTH.postgres]]
  expect(await smallest(({ postgres }) => postgres !== undefined)).toEqual(whole)
  expect(await smallest(checkpoints, { name: 'pgx 5', startup: {} })).toEqual(whole)
})

test('does not remove a column from a CREATE TABLE that has a PostgreSQL variant', async () => {
  const postgres = 'CREATE TABLE t (c BYTEA, d INTEGER)'
  const table = statement('CREATE TABLE t (c BLOB, d INTEGER)', { postgres })
  const plan = {
    sessions: [{ name: 'a', node: 'any' }],
    steps: [{ kind: 'statement', session: 'a', statement: table }],
    features: [],
  } as const
  const { case: reduced } = await reduceWhile(
    { header: {}, plan },
    async (candidate) => statementsOf(candidate.plan).some((one) => one.postgres !== undefined),
    { ...UNLIMITED, grammar: await duckdbGrammar() },
  )
  expect(statementsOf(reduced.plan)).toEqual([table])
})

test('does not simplify literals in a statement that has a PostgreSQL variant', async () => {
  const sql = "SELECT extract(second FROM TIMESTAMP '2026-03-04 05:06:01.7') + 42"
  const both = statement(sql, { postgres: `${sql}::int8` })
  const plan = {
    sessions: [{ name: 'a', node: 'any' }],
    steps: [{ kind: 'statement', session: 'a', statement: both }],
    features: [],
  } as const
  const { case: reduced } = await reduceWhile(
    { header: {}, plan },
    async (candidate) => statementsOf(candidate.plan).some((one) => one.postgres !== undefined),
    { ...UNLIMITED, grammar: await duckdbGrammar() },
  )
  expect(statementsOf(reduced.plan)).toEqual([both])
})
