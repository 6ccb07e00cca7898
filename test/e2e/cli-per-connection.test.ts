import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { wrapWithOverrides } from '../../src/core/wrap.js'
import type { EngineSession } from '../../src/lab/engine.js'
import { openLocalEngine } from '../../src/lab/local-engine.js'
import { startPgServer } from '../../src/lab/pgwire/server.js'
import { NO_MUTATIONS } from '../../src/mutants/mutants.js'
import { summarizeBasics } from '../../src/report/basics/basics-summary.js'
import { EVENTS_FILE } from '../../src/report/event-log.js'
import { readEvents } from '../../src/report/read-events.js'
import { startServer } from '../unit/targets/lab-server.js'
import { expectExit, newProject, read, SMALL } from './check-project.js'
import { newPlace, type Place } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

const DECLARED = ['--server-database', 'per-connection']
const TABLE = 'CREATE TABLE t (i INTEGER);\nINSERT INTO t VALUES (1);\n'
const TWO_SESSIONS = `-- goldeneye case 1\n-- @session a\n${TABLE}-- @session b\nFROM t;\n`

/** Starts a server that opens a new DuckDB for each connection. It stops when the test ends. */
async function startPrivateServer() {
  const bug = { rewrite: (sql: string): string => sql }
  const open = async (): Promise<EngineSession> => {
    const engine = await openLocalEngine({ path: ':memory:' })
    const session = await engine.open()
    return wrapWithOverrides(session, {
      execute: (sql, parameters) => session.execute(bug.rewrite(sql), parameters),
      close: () => engine.close(),
    })
  }
  const server = await startPgServer({
    host: '127.0.0.1',
    port: 0,
    engine: { open },
    mutations: NO_MUTATIONS,
  })
  onTestFinished(() => server.close())
  return { bug, subject: ['--subject', `postgres://u@127.0.0.1:${server.port}/db`] }
}

const storeWrongValue = (sql: string): string => sql.replace(/(\.t VALUES) \(1\)/, '$1 (2)')

async function print(place: Place, args: readonly string[], code: number): Promise<string> {
  return (await expectExit(place, [...args], code)).replaceAll(/\s+/g, ' ')
}

test('init and the error of a run propose the setting, and nothing assumes it', async () => {
  const [place, { subject }] = [newPlace(), await startPrivateServer()]
  const setting = '"server": {"database": "per-connection"}'
  expect(await print(place, ['init', ...subject], 0)).toContain(setting)
  expect(read(place, 'goldeneye.config.json')).not.toContain('per-connection')
  expect(await print(place, ['run', '--cases', '1'], 2)).toContain(setting)
})

test('the declaration is an error if connections share tables, or the target is no single server', async () => {
  const hosts = [await startServer(), await startServer()].map(({ port }) => `127.0.0.1:${port}`)
  const replay = (subject: string) =>
    print(newProject(), ['replay', 'corpus', '--subject', subject, ...DECLARED], 2)
  expect(await replay(`postgres://u@${hosts[0]}/db`)).toContain('is visible on another')
  expect(await replay(`postgres://u@${hosts.join()}/db`)).toContain('has several nodes')
  expect(await replay(`ducklake:postgres://u@${hosts[0]}/db`)).toContain(
    'opens several connections',
  )
  expect(await replay('lab')).toContain('needs a server URL')
})

test.each([
  ['its final state', TABLE],
  ['a table that it empties', `${TABLE}DELETE FROM t;`],
  ['its state after an open transaction', `${TABLE}BEGIN; INSERT INTO t VALUES (7);`],
  [
    'its state after changed settings',
    `${TABLE}CREATE TABLE z AS SELECT TIMESTAMPTZ '2024-02-29 12:00:00+00' AS z, 'a' AS v;
SET TimeZone = 'Asia/Tokyo'; SET max_expression_depth = 5;`,
  ],
])('a file passes on a correct server, and a wrong write shows in %s', async (_, script) => {
  const [place, { bug, subject }] = [newProject(script), await startPrivateServer()]
  const replay = [
    'replay',
    'corpus',
    '--oracle',
    'state',
    ...subject,
    ...DECLARED,
    '--reduce-budget',
    '0',
  ]
  await print(place, replay, 0)
  bug.rewrite = storeWrongValue
  await print(place, replay, 1)
})

test('check records and checks the files with one session, and lists the others', async () => {
  const [place, { bug, subject }] = [newProject(TABLE), await startPrivateServer()]
  writeFileSync(join(place.folder, 'corpus/two.sql'), TWO_SESSIONS)
  const target = { kind: 'pg', url: subject[1], server: { database: 'per-connection' } }
  const config = { targets: { db: target }, subject: 'db' }
  writeFileSync(join(place.folder, 'goldeneye.config.json'), JSON.stringify(config))
  for (const command of [['replay', 'corpus'], ['check', ...SMALL], ['check']])
    expect(await print(place, [...command, '--verbose'], 0)).toMatch(
      /two\.sql.* needs several connections/,
    )
  bug.rewrite = storeWrongValue
  await print(place, ['check'], 1)
})

test('a suite from a shared database runs without its cases that have several sessions', async () => {
  const [place, { subject }] = [newProject(TABLE), await startPrivateServer()]
  writeFileSync(join(place.folder, 'corpus/two.sql'), TWO_SESSIONS)
  const { port } = await startServer()
  await print(place, ['check', ...SMALL, '--subject', `postgres://u@127.0.0.1:${port}/db`], 0)
  expect(await print(place, ['check', ...subject, ...DECLARED, '--verbose'], 0)).toMatch(
    /two\.sql.* needs several connections/,
  )
})

test("a custom workload's second session accuses nobody, and a bug beside it is reduced", async () => {
  const [place, { bug, subject }] = [newPlace(), await startPrivateServer()]
  const reconnect = `-- goldeneye case 1\n${TABLE}-- @close a\n-- @open a\nFROM t;\n`
  writeFixedWorkloads(place, { fixed: [TWO_SESSIONS, reconnect, TABLE] })
  const run = (cases: string) => ['run', '--cases', cases, ...subject, ...DECLARED]
  expect(await print(place, run('2'), 3)).toContain('2 statements, it needs a second connection')
  bug.rewrite = storeWrongValue
  expect(await print(place, run('3'), 1)).toMatch(/(\d) of \1 findings? reproduced/)
})

test('the first basics of the main workloads pass on a correct server', {
  tags: 'slow',
}, async () => {
  const [place, { subject }] = [newPlace(), await startPrivateServer()]
  const workloads = ['typed-mutations', 'attach-storm', 'ducklake-metadata']
  await print(place, ['run', ...workloads, '--cases', '6', ...subject, ...DECLARED], 0)
  const { all = [] } =
    summarizeBasics(readEvents(join(place.folder, 'reports/latest', EVENTS_FILE))) ?? {}
  const results = new Map(all.map(({ name, result }) => [name, result]))
  for (const name of [
    'create-table / commit',
    'USE / attached name / alone',
    'insert / primary key / autocommit',
  ])
    expect(results.get(name), name).toBe('passed')
  expect(results.get('insert / primary key / disconnect')).toBe('unsupported')
  expect([...results.values()]).not.toContain('inconclusive')
  expect([...results.keys()].join()).not.toContain('as single statements')
})
