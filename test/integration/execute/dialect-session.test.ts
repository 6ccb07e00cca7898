import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { Plan } from '../../../src/core/plan.js'
import { type Statement, statement } from '../../../src/core/statement.js'
import { executeOnTarget } from '../../../src/execute/both-sides/one-side.js'
import { DialectSession, type PostgresEmulation } from '../../../src/execute/dialect-session.js'
import { type DuckDBTarget, openDuckDBTarget } from '../../../src/targets/duckdb/duckdb-target.js'
import { postgres } from '../../../src/targets/profile/postgres.js'
import { linesOf } from '../../unit/wire/backend.js'

const LIMITS = { timeoutMs: 20_000 }
const POSTGRES: PostgresEmulation = {
  everyErrorFailsTransaction: true,
  batchesAreTransactions: true,
}
const PIPELINE = { delivery: 'pipeline' } as const
const EACH = { delivery: 'pipeline', wire: { sync: 'each' } } as const

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-dialect-'))
let target: DuckDBTarget
let scopeCount = 0

beforeAll(async () => {
  target = await openDuckDBTarget({ name: 'reference', directory, threads: 1 })
})
afterAll(async () => {
  await target.close()
  rmSync(directory, { recursive: true, force: true })
})

/**
 * Opens a session with a table `t` and the given emulation. The returned function sends SQL and
 * formats the reply as one line.
 */
async function openSession(dialect: PostgresEmulation) {
  scopeCount += 1
  const scope = { schema: `goldeneye_dialect_${scopeCount}` }
  await target.reset(scope)
  onTestFinished(() => target.clean(scope))
  const session = new DialectSession(await target.open('any', scope))
  const send = async (sql: string, more: Partial<Statement> = {}) => {
    const reply = await session.send(statement(sql, more), { ...dialect, limits: LIMITS })
    const outcomes = linesOf(reply)
    return [...outcomes, reply.status].join(', ')
  }
  await send('CREATE TABLE t (a INTEGER PRIMARY KEY)')
  return send
}

/** The expected replies are those of PostgreSQL 15. The last column has the rows that remain. */
test.each<[sql: string, more: Partial<Statement>, answer: string, left: string]>([
  [
    'INSERT INTO t VALUES (1); INSERT INTO t VALUES (2)',
    {},
    'INSERT 1, INSERT 1, I',
    '[["1"],["2"]]',
  ],
  ['INSERT INTO t VALUES (1); INSERT INTO t VALUES (1)', {}, 'INSERT 1, error constraint, I', '[]'],
  ['INSERT INTO t VALUES (1); SELECT nothing; SELECT 1', {}, 'INSERT 1, error binder, I', '[]'],
  ['INSERT INTO t VALUES (1); SELEC', {}, 'error parser, I', '[]'],
  ['INSERT INTO t VALUES (1); SELEC', PIPELINE, 'INSERT 1, error parser, I', '[]'],
  ['INSERT INTO t VALUES (1); SELECT nothing', PIPELINE, 'INSERT 1, error binder, I', '[]'],
  ['INSERT INTO t VALUES (1); SELECT nothing', EACH, 'INSERT 1, error binder, I', '[["1"]]'],
  [
    'INSERT INTO t VALUES (1); COMMIT; INSERT INTO t VALUES (1)',
    {},
    'INSERT 1, COMMIT, error constraint, I',
    '[["1"]]',
  ],
  [
    'INSERT INTO t VALUES (1); ROLLBACK; INSERT INTO t VALUES (2)',
    {},
    'INSERT 1, ROLLBACK, INSERT 1, I',
    '[["2"]]',
  ],
  [
    'INSERT INTO t VALUES (1); BEGIN; INSERT INTO t VALUES (2); ROLLBACK',
    {},
    'INSERT 1, BEGIN, INSERT 1, ROLLBACK, I',
    '[]',
  ],
  ['BEGIN; INSERT INTO t VALUES (1); COMMIT', {}, 'BEGIN, INSERT 1, COMMIT, I', '[["1"]]'],
  [
    'BEGIN; INSERT INTO t VALUES (1); COMMIT; INSERT INTO t VALUES (2); SELECT nothing',
    {},
    'BEGIN, INSERT 1, COMMIT, INSERT 1, error binder, I',
    '[["1"]]',
  ],
])('behaves like PostgreSQL for %s', async (sql, more, answer, left) => {
  const send = await openSession(POSTGRES)
  expect(await send(sql, more)).toBe(answer)
  expect(await send('SELECT a FROM t ORDER BY a')).toBe(`SELECT ${left}, I`)
})

test('a batch with BEGIN leaves its transaction open, or aborted after an error', async () => {
  const send = await openSession(POSTGRES)
  expect(await send('INSERT INTO t VALUES (1); BEGIN; SELECT 1')).toBe(
    'INSERT 1, BEGIN, SELECT [["1"]], T',
  )
  expect(await send('INSERT INTO t VALUES (2); SELECT nothing')).toBe('INSERT 1, error binder, E')
  expect(await send('COMMIT')).toBe('ROLLBACK, I')
  expect(await send('INSERT INTO t VALUES (3); BEGIN; SELECT nothing')).toBe(
    'INSERT 1, BEGIN, error binder, E',
  )
  expect(await send('ROLLBACK')).toBe('ROLLBACK, I')
  expect(await send('FROM t')).toBe('SELECT [], I')
})

test('a pipeline aborts its transaction at the first error, even with a Sync per statement', async () => {
  const send = await openSession(POSTGRES)
  await send('BEGIN')
  const answer = 'error binder, error transaction, E'
  expect(await send('SELECT nothing; SELECT 1', EACH)).toBe(answer)
})

test('without emulation, DuckDB commits each statement of a batch', async () => {
  const send = await openSession({})
  expect(await send('INSERT INTO t VALUES (1); INSERT INTO t VALUES (1)')).toBe(
    'INSERT 1, error constraint, I',
  )
  expect(await send('FROM t')).toBe('SELECT [["1"]], I')
})

test('passes parameters to the pipeline statements that use them', async () => {
  const send = await openSession(POSTGRES)
  const params = [1, 2].map((n) => ({ type: 'INTEGER', text: String(n) }))
  const sql = 'INSERT INTO t VALUES ($1); SELECT $1 + $2 AS s; SELECT a FROM t'
  expect(await send(sql, { ...PIPELINE, params })).toBe(
    'INSERT 1, SELECT [["3"]], SELECT [["1"]], I',
  )
})

test('does not emulate batches if the reference has the same profile as the subject', async () => {
  const texts = [
    'CREATE TABLE t (a INTEGER)',
    'INSERT INTO t VALUES (1); SELECT nothing',
    'SELECT a FROM t',
  ]
  const plan: Plan = {
    sessions: [{ name: 'a', node: 'any' }],
    steps: texts.map((sql) => ({ kind: 'statement', session: 'a', statement: statement(sql) })),
    features: [],
  }
  const left = async (name: string) => {
    scopeCount += 1
    const scope = { schema: `goldeneye_dialect_${scopeCount}` }
    const settings = { timeoutMs: 20_000, nowNs: () => 0n, nextScope: () => scope }
    const side = { scope, settings, oracles: [], profile: { ...postgres, name } }
    const { records } = await executeOnTarget(plan, target, side)
    return records.at(-1)?.outcomes.flatMap((one) => (one.kind === 'rows' ? one.rows : []))
  }
  expect(await left('postgres')).toEqual([])
  expect(await left(target.facts.profile)).toEqual([['1']])
})

test('a withheld statement does not abort the transaction', async () => {
  const send = await openSession(POSTGRES)
  expect(await send('BEGIN')).toMatch(/, T$/)
  expect(await send('CREATE TABLE u (id int, at timestamp)')).toMatch(/^error not-sent, T$/)
  expect(await send('SELECT nothing')).toMatch(/, E$/)
  await send('ROLLBACK')
})

test('an UPDATE counts a row with several matches once, as in PostgreSQL', async () => {
  const [send, plainly] = [
    await openSession({ countsUpdatedRowsOnce: true }),
    await openSession({}),
  ]
  const update =
    'UPDATE u AS x SET b = v FROM (VALUES (1, 7), (1, 8), (2, 9)) s(k, v) WHERE k = x.a'
  for (const one of [send, plainly])
    await one('CREATE TABLE u AS FROM (VALUES (1, 0), (2, 0), (3, 0)) v(a, b)')
  expect(await plainly(update)).toContain('3')
  expect(await send(update)).toContain('2')
  expect(await send(`${update} AND v > 7 RETURNING a`)).not.toContain('not-sent')
  expect(await send(`${update} RETURNING a`)).toContain('not-sent')
})

test('a batch can rename a temporary table, although its syntax is checked first', async () => {
  const send = await openSession(POSTGRES)
  await send('CREATE TEMP TABLE old AS SELECT 7 AS a')
  expect(await send('SELECT 0; ALTER TABLE old RENAME TO renamed')).not.toMatch(/error/i)
  expect(await send('SELECT a FROM renamed')).toBe(await send('SELECT 7 AS a'))
})

test('a statement that is only described leaves the temporary names of its session', async () => {
  const send = await openSession({})
  await send('CREATE TEMP TABLE kept AS SELECT 7 AS a')
  await send('DROP TABLE kept', { delivery: 'extended', wire: { describeOnly: true } })
  expect(await send('SELECT a FROM kept')).toBe(await send('SELECT 7 AS a'))
})
