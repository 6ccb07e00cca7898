import { expect, test } from 'vitest'
import { differential } from '../../../../oracles/differential/differential.js'
import { state } from '../../../../oracles/state/state.js'
import { findEarlyMismatch } from '../../../../src/commands/reduce/early-mismatch.js'
import type { Case } from '../../../../src/core/case.js'
import { type Plan, statementsOf } from '../../../../src/core/plan.js'
import { statement } from '../../../../src/core/statement.js'
import { findFirstMismatch, tryPlan } from '../../../../src/execute/both-sides/trial.js'
import type { Sides } from '../../../../src/execute/both-sides/trial-settings.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'
import { investigateMismatch } from '../../../../src/triage/confirm/investigate.js'
import type { Investigation, ShrinkOptions } from '../../../../src/triage/confirm/investigation.js'
import type { FoundMismatch } from '../../../../src/triage/key/culprit.js'
import { replaceHistory } from '../../../../src/triage/reduce/history/replace-history.js'
import type { CandidateResult } from '../../../../src/triage/reduce/plans/search.js'
import { mistakenTarget } from '../../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('history')
const { settings } = duckdbs
const oracles = [differential, state]

type Misreading = (sql: string) => string

function planOf(texts: readonly string[]): Plan {
  const steps = texts.map((sql) => ({
    kind: 'statement' as const,
    session: 'a',
    statement: statement(sql),
  }))
  return { sessions: [{ name: 'a', node: 'any' }], steps, features: [] }
}

const textsOf = (plan: Plan): readonly string[] => statementsOf(plan).map(({ sql }) => sql)

function repeat(
  from: number,
  to: number,
  build: (n: number) => readonly string[],
): readonly string[] {
  return Array.from({ length: to - from }, (_, at) => build(from + at)).flat()
}

/** `sent` collects the statements that reach the subject. */
function sidesWith(misread: Misreading, sent: string[] = []): Sides {
  const subject = mistakenTarget(duckdbs.honest, (sql) => {
    sent.push(sql)
    return misread(sql)
  })
  return { reference: duckdbs.reference, subject, profile: duckdb }
}

async function find(given: readonly string[] | Plan, sides: Sides): Promise<FoundMismatch> {
  const trial = await tryPlan('steps' in given ? given : planOf(given), sides, oracles, settings)
  const shown = findFirstMismatch(trial)
  if (!shown) throw new Error('both sides agree')
  return { trial, ...shown }
}

async function replace(texts: readonly string[], misread: Misreading, shrinking?: ShrinkOptions) {
  const sides = sidesWith(misread)
  const task = { oracles, settings, shrinking, shouldStop: () => false }
  const result = await replaceHistory(await find(texts, sides), sides, task)
  return { ...result, texts: result?.found && textsOf(result.found.trial.evidence.plan) }
}

function investigationWith(more: Partial<Investigation> = {}): Investigation {
  const { signal } = new AbortController()
  const rest = { confirm: 3, reduceBudgetMs: 1, nowMs: () => 0, perturbed: async () => [] }
  return { settings, oracles, signal, ...rest, ...more }
}

const TABLE = 'CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER)'
const STAGE = 'CREATE TABLE stage (id INTEGER, n INTEGER)'
const MERGE =
  'MERGE INTO t USING stage s ON t.id = s.id WHEN MATCHED THEN UPDATE SET n = s.n WHEN NOT MATCHED THEN INSERT (id, n) VALUES (s.id, s.n)'
/** Adds one row and changes the previous one. */
const load = (n: number): string => `INSERT INTO stage VALUES (${n}, 0), (${n - 1}, ${n})`
const batch = (n: number): readonly string[] => [
  'BEGIN',
  'DELETE FROM stage',
  load(n),
  MERGE,
  'COMMIT',
]
const counter = (n: number): readonly string[] => [
  `INSERT INTO t VALUES (${n}, 0)`,
  `UPDATE t SET n = n + 1 WHERE id = ${n}`,
]

const QUERY = 'SELECT count(*) FROM t WHERE n > 0'
const needsManyRows: Misreading = (sql) =>
  sql.replace('t WHERE n > 0', '(FROM t WHERE n > 0 LIMIT 20)')
const includesEqual: Misreading = (sql) => sql.replace('n > 0', 'n >= 0')

test('reduces a feed whose bug needs rows from before an ALTER, without sending the history again', {
  tags: 'slow',
}, async () => {
  const alter = 'ALTER TABLE t ADD d INTEGER DEFAULT 7'
  const query = 'SELECT d FROM t WHERE id = 3'
  const texts = [
    TABLE,
    STAGE,
    ...repeat(1, 20, batch),
    alter,
    ...repeat(20, 40, batch),
    query,
    'SELECT 1',
  ]
  const sent: string[] = []
  // Only the existing rows get a wrong value.
  const sides = sidesWith(
    (sql) =>
      sql.replace(
        /^ALTER TABLE (\w+) ADD (\w+) INTEGER DEFAULT 7$/,
        'ALTER TABLE $1 ADD $2 INTEGER DEFAULT 7 + 1',
      ),
    sent,
  )
  const found = await find(texts, sides)
  sent.length = 0
  const result = await investigateMismatch(found, undefined, sides, investigationWith())
  if (result.kind !== 'finding') throw new Error(result.because)
  expect(result).toMatchObject({ status: 'confirmed', reduction: { minimal: true } })
  expect(textsOf(result.case.plan).map((sql) => sql.split(' ')[0])).toEqual([
    'CREATE',
    'INSERT',
    'ALTER',
    'FROM',
  ])
  expect(result.original.plan.steps).toHaveLength(texts.length)
  expect(sent).not.toContain(load(30))
})

test.each([
  ['a staging table', [STAGE, ...repeat(1, 40, batch)]],
  [
    'a staging table that each batch creates',
    repeat(1, 30, (n) => [
      STAGE.replace('TABLE', 'TEMP TABLE'),
      load(n),
      MERGE,
      'DROP TABLE stage',
    ]),
  ],
  [
    'a staging table that each batch replaces',
    repeat(1, 55, (n) => [`CREATE OR REPLACE TABLE stage AS SELECT ${n} AS id, 1 AS n`, MERGE]),
  ],
  [
    'one long transaction',
    ['BEGIN', ...repeat(1, 55, counter), 'INSERT INTO t VALUES (0, 0)', 'COMMIT'],
  ],
  [
    'a table too large to write out',
    [
      'CREATE TABLE big (k BIGINT)',
      'INSERT INTO big FROM range(30000)',
      STAGE,
      ...repeat(1, 40, batch),
    ],
  ],
])('replaces a history with %s at once', { tags: 'slow' }, async (_, history) => {
  const { texts, executions } = await replace([TABLE, ...history, QUERY], needsManyRows)
  // One of them may be the guess at the wrong row's writes.
  expect(executions).toBeLessThanOrEqual(2)
  expect(texts?.length).toBeLessThanOrEqual(7)
  expect(texts?.at(-1)).toBe(QUERY)
  expect(texts?.join().length).toBeLessThan(1000)
})

test('the new statements leave the same values, across an ALTER and with duplicate rows', async () => {
  const columns = 'd DATE, b BLOB, l VARCHAR[], s STRUCT(x DOUBLE), v VARCHAR, m DECIMAL(9, 2)'
  const row = (n: number): string =>
    `INSERT INTO u (d, b, l, s, v, m) VALUES ('2020-02-29', '\\x00a', ['a, b', NULL, 'NULL'], {x: 'nan'}, 'it''s \\', ${n % 3}.50)`
  const texts = [
    `CREATE TABLE u (${columns})`,
    ...repeat(0, 55, (n) => [row(n)]),
    'ALTER TABLE u ADD e INTEGER',
    'DELETE FROM u WHERE m = 1.5',
    ...repeat(0, 55, () => [row(0)]),
    'SELECT * FROM u',
  ]
  const sides = sidesWith((sql) => (sql === texts.at(-1) ? `${sql} LIMIT 1` : sql))
  const found = await find(texts, sides)
  const result = await replaceHistory(found, sides, { oracles, settings, shouldStop: () => false })
  const readRows = (one: FoundMismatch | undefined): readonly string[] => {
    const outcome = one?.trial.evidence.reference.records.at(-1)?.outcomes[0]
    return outcome?.kind === 'rows' ? outcome.rows.map((cells) => JSON.stringify(cells)).sort() : []
  }
  expect(result?.found?.trial.evidence.plan.steps).toHaveLength(6)
  expect(readRows(result?.found)).toHaveLength(92)
  expect(readRows(result?.found)).toEqual(readRows(found))
})

test('replaces the history of one session while another keeps its snapshot', {
  tags: 'slow',
}, async () => {
  const before = [TABLE, 'INSERT INTO t VALUES (0, 0)']
  const plan = planOf([...before, 'BEGIN', 'FROM t', ...repeat(1, 60, counter), QUERY])
  const steps = plan.steps.map((step, at) =>
    [2, 3, plan.steps.length - 1].includes(at) ? { ...step, session: 'b' } : step,
  )
  const sides = sidesWith((sql) => (sql === QUERY ? 'SELECT 59::BIGINT AS "count_star()"' : sql))
  const sessions = [...plan.sessions, { name: 'b', node: 'any' as const }]
  const found = await find({ ...plan, sessions, steps }, sides)
  const result = await replaceHistory(found, sides, { oracles, settings, shouldStop: () => false })
  const sent = result?.found?.trial.evidence.plan.steps.map(({ session }) => session)
  expect(sent?.join('')).toBe('aabbab')
})

/** Changes a row only after a long history. */
const WRONG_WRITE = 'UPDATE t SET n = n + 1 WHERE id = (SELECT count(*) FROM t) AND id > 10'
const addsTwice: Misreading = (sql) => (sql === WRONG_WRITE ? sql.replace('+ 1', '+ 2') : sql)
const COUNTERS = [TABLE, ...repeat(1, 21, counter), WRONG_WRITE, ...repeat(21, 60, counter)]

test.each([
  ['a query', ['SELECT sum(n) FROM t']],
  ['the final state', []],
])('keeps the earlier write whose effect %s shows', async (_, last) => {
  const { texts, executions } = await replace([...COUNTERS, ...last], addsTwice)
  expect(texts).toContain(WRONG_WRITE)
  expect(texts?.length).toBeLessThan(25)
  expect(executions).toBeLessThan(15)
})

test.each([
  ['a query', ['SELECT sum(n) FROM t']],
  ['the final state', []],
])(
  'does not slip to a bug of its own INSERT that %s shows too',
  { tags: 'slow' },
  async (_, last) => {
    const damagesLongInserts: Misreading = (sql) =>
      /^INSERT.*\), \(/.test(sql) ? sql.replace('(1, 1)', '(1, 9)') : addsTwice(sql)
    const { texts = COUNTERS } = await replace([...COUNTERS, ...last], damagesLongInserts)
    expect(texts).toContain(WRONG_WRITE)
    expect(texts.filter((sql) => damagesLongInserts(sql) !== sql)).toEqual([WRONG_WRITE])
  },
)

test('tries the writes of a wrong row before it reads the history', async () => {
  const misread: Misreading = (sql) => sql.replace('+ 1 WHERE id = 20', '+ 2 WHERE id = 20')
  const { executions, texts } = await replace(COUNTERS, misread)
  expect(executions).toBe(1)
  expect(texts).toContain('INSERT INTO t VALUES (20, 0)')
})

test('resumes from its journal', { tags: 'slow' }, async () => {
  const known = new Map<string, CandidateResult>()
  const journal = () => ({
    known,
    remember: (key: string, one: CandidateResult) => void known.set(key, one),
  })
  const texts = [...COUNTERS, 'SELECT sum(n) FROM t']
  const first = await replace(texts, addsTwice, { journal, maxExecutions: 3 })
  const second = await replace(texts, addsTwice, { journal })
  expect([first.executions, second.recalled]).toEqual([3, 3])
  expect(second.texts).toContain(WRONG_WRITE)
  expect(second.texts?.length).toBeLessThan(25)
})

test('gives up after the guess at the wrong row if the reference rejects the new statements', async () => {
  const table = 'CREATE TABLE t (id INTEGER, n INTEGER, g AS (n + 1))'
  const texts = [table, ...repeat(1, 60, counter), 'INSERT INTO t VALUES (0, 0)', QUERY]
  expect(await replace(texts, needsManyRows)).toMatchObject({ runs: 1, texts: undefined })
})

test.each([
  ['a short case', repeat(1, 45, counter)],
  ['a long case that mostly reads', repeat(1, 120, (n) => [`SELECT ${n}`])],
])('executes nothing for %s', async (_, history) => {
  const sides = sidesWith(includesEqual)
  const found = await find([TABLE, 'INSERT INTO t VALUES (0, 0)', ...history, QUERY], sides)
  const { scopes } = duckdbs
  const result = await replaceHistory(found, sides, { oracles, settings, shouldStop: () => false })
  expect(result?.found).toBeUndefined()
  expect(duckdbs.scopes).toBe(scopes)
})

test('reduce never sends most of a long file that fails early, unless the file names its finding', {
  tags: 'slow',
}, async () => {
  const sent: string[] = []
  const sides = sidesWith(includesEqual, sent)
  const both = {
    tryCase: ({ plan }: Case) => tryPlan(plan, sides, oracles, settings),
    investigation: investigationWith(),
  }
  const plan = planOf([
    TABLE,
    'INSERT INTO t VALUES (0, 0)',
    QUERY,
    ...repeat(0, 1027, () => ['SELECT 1']),
  ])
  expect(
    await findEarlyMismatch({ header: { finding: 'GE-00c0ffee' }, plan }, both),
  ).toBeUndefined()
  expect((await findEarlyMismatch({ header: {}, plan }, both))?.mismatch.stepIndex).toBe(2)
  expect(sent.filter((sql) => sql === 'SELECT 1')).toHaveLength(100)
})
