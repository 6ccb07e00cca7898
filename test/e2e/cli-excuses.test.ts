import { expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { expectExit, newProject, SMALL } from './check-project.js'
import { eventsOf } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import { startRewritingServer } from './rewriting-server.js'
import { replayStreamed } from './streamed.js'

const QUICK = ['--reduce-budget', '0s']

/** A project with one script, and a server that replaces the given texts in the SQL that it gets. */
async function createProject(script: string) {
  const place = newProject(script)
  let bugs: Readonly<Record<string, string>> = {}
  const url = await startRewritingServer((await startServer()).port, (sql) =>
    Object.entries(bugs).reduce((text, [from, to]) => text.replace(from, to), sql),
  )
  const run = async (args: readonly string[], code: number, now: typeof bugs = {}) => {
    bugs = now
    if (args === REPLAY) await replayStreamed(place, 'corpus/a.sql', { subject: url }, code)
    return expectExit(place, [...args, '--subject', url, ...QUICK], code)
  }
  return { place, run }
}

const REPLAY = ['replay', 'corpus/a.sql']
const CHECK = ['check']
const RECORD = ['check', ...SMALL]

const ORDERS = `CREATE TABLE o (id INT, amount INT, made TIMESTAMP);
INSERT INTO o VALUES (1, 100, now());
UPDATE o SET amount = amount + 5;
SELECT id FROM o;`
const WRONG_UPDATE = { 'amount + 5': '0' }

test('replay finds a wrong column beside a clock', async () => {
  const { run } = await createProject(ORDERS)
  await run(REPLAY, 0)
  await run(REPLAY, 1, WRONG_UPDATE)
})

test('check finds a wrong column beside a clock', async () => {
  const { run } = await createProject(ORDERS)
  await run(RECORD, 0)
  await run(CHECK, 0)
  await run(CHECK, 1, WRONG_UPDATE)
})

test('a recorded random column does not excuse the other columns of its table', async () => {
  const { run } = await createProject(`CREATE TABLE t (a INT, b INT);
INSERT INTO t VALUES (4242, 1), (2, 2);
UPDATE t SET b = b + 5;
SELECT count(*) FROM t;`)
  const old = { 4242: '(random() * 1e9)::INT' }
  await run(RECORD, 0, old)
  expect(await run(CHECK, 0, old)).toContain('not compared: 1 × column a of')
  await run(CHECK, 1, { ...old, 'b + 5': 'NULL' })
})

test('replay finds a lost row in a query that fails only without optimizers', async () => {
  const { place, run } = await createProject(`CREATE TABLE r (id INT, raw TEXT);
INSERT INTO r VALUES (1, '7'), (2, 'n/a');
CREATE VIEW parsed AS SELECT id, CAST(raw AS INT) AS amount FROM r;
SELECT id FROM parsed WHERE id > 0;`)
  expect(await run(REPLAY, 1, { 'id > 0': 'id > 1' })).not.toContain('DuckDB itself')
  const findings = eventsOf(place).filter(({ type }) => type === 'finding-closed')
  expect(findings).toMatchObject([{ mismatch: { mismatch: 'row-count' } }])
})

test('a recorded random result does not excuse a result that was constant', async () => {
  const { run } = await createProject('SELECT 4242 AS i; SELECT 1000 AS i;')
  const random = '(random() * 1e9)::INT'
  await run(RECORD, 0, { 'SELECT 4242': `SELECT ${random}`, 'SELECT 1000': 'SELECT 1001' })
  const now = { 'SELECT 4242': `SELECT ${random}`, 'SELECT 1000': `SELECT ${random}` }
  expect(await run(CHECK, 1, now)).toContain('expected  1000\n')
})

test('a syntax error after a rewrite of now() is not a permitted rejection', async () => {
  const { place, run } = await createProject('SELECT 1;')
  const snapshots = `-- goldeneye case 1
-- @volatile made
CREATE TABLE snapshots (id INT, made TIMESTAMPTZ);
INSERT INTO snapshots VALUES (1, NULL);
-- @may-reject
INSERT INTO snapshots VALUES (2, NOW());
SELECT id FROM snapshots;`
  writeFixedWorkloads(place, { snapshots })
  const output = await run(['run', '--cases', '1'], 1, { ', NOW()': ', 2024-01-01 00:00:00' })
  expect(output).toContain('syntax error')
})
