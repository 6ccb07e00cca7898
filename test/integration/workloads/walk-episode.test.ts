import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { type Plan, SCRATCH_DATABASE, statementsOf } from '../../../src/core/plan.js'
import { ALL_VOLATILE } from '../../../src/core/replicas.js'
import { statement } from '../../../src/core/statement.js'
import { buildFaultSteps } from '../../../src/generate/faults/insert-faults.js'
import { Episode } from '../../../src/generate/walk/episode.js'
import { chooseSqlDialect } from '../../../src/generate/walk/language.js'
import { drawLongWalk, listSuiteWalks } from '../../../workloads/typed-mutations/walks.js'
import { listKinds } from '../../unit/workloads/plan-rules.js'
import { EVERYTHING, listSql, POSTGRES, Sample } from '../../unit/workloads/samples.js'

const WALKS = new Sample((number) => drawLongWalk(7 + number, EVERYTHING, number))

function startEpisode(context = EVERYTHING) {
  const episode = new Episode(chooseSqlDialect(context), [{ name: 'a', node: 'leader' }])
  const send = (...texts: string[]) => texts.map((sql) => episode.send('a', statement(sql)))
  const listSent = () => listSql({ ...episode.script, features: [] })
  return Object.assign(episode, { sendSql: send, listSent })
}

test('an episode reads tables, keys and rows from DuckDB', () => {
  using episode = startEpisode()
  episode.sendSql(
    'CREATE TABLE t (k INT PRIMARY KEY, "a b" TEXT DEFAULT \'x\', g INT AS (k + 1))',
    'INSERT INTO t (k) VALUES (4)',
    'ALTER TABLE t RENAME TO "U"',
    'CREATE UNIQUE INDEX i ON "U" ("a b")',
  )
  const [table] = episode.listTables('a') ?? []
  expect(table).toMatchObject({ name: '"U"', keys: [['k'], ['"a b"']] })
  expect(
    table?.columns.map(({ texts, ...column }) => ({ ...column, texts: texts() })),
  ).toMatchObject([
    { name: 'k', type: 'INTEGER', isRequired: true, isGenerated: false, texts: ['4'] },
    { name: '"a b"', type: 'VARCHAR', hasDefault: true, texts: ['x'] },
    { name: 'g', isGenerated: true, texts: ['5'] },
  ])
  episode.sendSql('BEGIN', 'DROP TABLE "U"')
  expect(episode.listTables('a')).toEqual([])
  episode.sendSql('ROLLBACK')
  expect(episode.listTables('a')).toHaveLength(1)
})

const SETUP = ['CREATE TABLE t (k INT PRIMARY KEY)', 'INSERT INTO t VALUES (1)']
const DUPLICATE = 'INSERT INTO t VALUES (1), (2)'

test('a failing statement stays only if its error is new, or if it aborts a transaction', () => {
  using episode = startEpisode()
  episode.sendSql(...SETUP, DUPLICATE, DUPLICATE, 'BEGIN', DUPLICATE)
  expect(episode.listSent()).toEqual([...SETUP, DUPLICATE, 'BEGIN', DUPLICATE])
  expect(episode.open.get('a')?.isAborted).toBe(true)
})

test('PostgreSQL gets no statement that only DuckDB may reject', () => {
  using episode = startEpisode(POSTGRES)
  episode.sendSql(...SETUP, 'ALTER TABLE t ALTER k TYPE BIGINT', DUPLICATE, 'BEGIN', DUPLICATE)
  expect(episode.listSent()).toEqual([...SETUP, DUPLICATE, 'BEGIN', 'ROLLBACK'])
})

test('a failure that must not have an effect is undone by starting again', () => {
  using episode = startEpisode()
  episode.sendSql(
    'CREATE SEQUENCE s',
    "CREATE TABLE t (k INT DEFAULT nextval('s'), n INT NOT NULL)",
  )
  episode.send('a', statement('INSERT INTO t (n) VALUES (NULL)'), { mustSucceed: true })
  episode.sendSql('INSERT INTO t (n) VALUES (0)')
  expect(episode.listSent()).toHaveLength(3)
  expect(episode.listTables('a')?.[0]?.columns[0]?.texts()).toEqual(['1'])
})

test('a write that leaves its table unreadable is undone', () => {
  using episode = startEpisode()
  const create = 'CREATE TABLE t (k INT, g INT AS (k + 1))'
  const merge = (k: number) =>
    `MERGE INTO t USING (SELECT ${k} AS n) ON true WHEN MATCHED THEN UPDATE SET k = n`
  episode.sendSql(create, 'INSERT INTO t VALUES (0)')
  const send = (k: number) => episode.send('a', statement(merge(k)), { check: 'SELECT g FROM t' })
  expect([send(1), send(2147483647)]).toEqual([true, false])
  expect(episode.listSent()).toEqual([create, 'INSERT INTO t VALUES (0)', merge(1)])
  expect(episode.listTables('a')?.[0]?.columns[1]?.texts()).toEqual(['2'])
})

test('an episode notices a database file whose checkpoint never ends', () => {
  using episode = startEpisode()
  episode.objects = [{ kind: 'DATABASE', name: '${db:f}' }]
  episode.sendSql(
    "ATTACH '${dir:files}/f.duckdb' AS ${db:f}",
    'USE ${db:f}',
    'CREATE TABLE p (k INT PRIMARY KEY)',
    'CREATE TABLE c (k INT REFERENCES p (k))',
  )
  expect(episode.canCheckpoint()).toBe(true)
  episode.sendSql('ALTER TABLE c ADD n INT', 'ALTER TABLE p RENAME TO q')
  expect(episode.canCheckpoint()).toBe(false)
})

test('a seed gives the same walk', () => {
  expect(JSON.stringify(drawLongWalk(8, EVERYTHING, 1))).toBe(JSON.stringify(WALKS.at(1)))
})

test('with any seed, the first walks of a run are of every kind', () => {
  const describeKind = ({ features, volatileColumns }: Plan) =>
    volatileColumns?.includes(ALL_VOLATILE) ? 'nodes' : features.includes(SCRATCH_DATABASE)
  expect(WALKS.take(3).map(describeKind)).toEqual([false, true, 'nodes'])
})

test('a walk has 150 statements in several sessions, and a case file keeps it', () => {
  for (const plan of WALKS.take(3)) {
    expect(listKinds(plan).length).toBeGreaterThanOrEqual(150)
    expect(listKinds(plan)).toEqual(
      expect.arrayContaining(['INSERT', 'UPDATE', 'DELETE', 'SELECT']),
    )
    expect(plan.sessions.length).toBeGreaterThan(1)
    const read = parseCase(printCase({ header: {}, plan }), 'walk.sql').plan
    expect(statementsOf(read)).toEqual(statementsOf(plan))
    expect(read.features).toEqual(plan.features)
  }
})

test('a server without ATTACH gets no scratch database, and the tables are read at the end', () => {
  for (const plan of listSuiteWalks(POSTGRES)) {
    expect(plan.features).not.toContain(SCRATCH_DATABASE)
    expect(listSql(plan).at(-1)).toMatch(/^SELECT .* FROM /s)
  }
})

test.each([0, 1, 2, 3, 4, 5])('walk %i uses an object of each kind after every fault', (number) => {
  const faults = Array.from({ length: 3 }, () =>
    buildFaultSteps({ action: 'kill', node: 'leader' }),
  )
  const { steps } = drawLongWalk(number, EVERYTHING, number, { faults })
  const parts = steps
    .map((step) => (step.kind === 'statement' ? step.statement.sql : `<${step.kind}>`))
    .join('\n')
    .split('<fault>')
  expect(parts).toHaveLength(4)
  for (const part of parts.slice(1))
    for (const use of [
      /^SELECT \* FROM .*[^)]$/m,
      /^SELECT \* FROM .*\(\)$/m,
      /^SELECT (?!nextval|CAST)(?:\w+|".*")\(.*?\) AS x$/ms,
      /^CREATE TABLE \w+ AS SELECT n FROM staged_/m,
      /^SELECT nextval\(/m,
      /^SELECT CAST\(.* AS x$/ms,
    ])
      expect(part).toMatch(use)
})
