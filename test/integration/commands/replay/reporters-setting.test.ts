import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { findPostgres } from '../../../../src/targets/postgres-server/binaries.js'
import { startPostgresCluster } from '../../../../src/targets/postgres-server/cluster.js'
import { createProject } from '../../../cluster/project.js'
import { writeFolder } from '../../../unit/cases/import/inputs.js'
import { replayInput } from '../../../unit/commands/replay/replay-input.js'
import { useMisbehavingServer } from '../../bench/misbehaving.js'

const ROWS = "INSERT INTO t (v) VALUES ('x');\nSELECT v FROM t;\n"

test('the sessions of a report show a missing snapshot', async () => {
  const block = (label: string, sql: string): string => `${label}:\n\`\`\`sql\n${sql}\n\`\`\`\n`
  const folder = writeFolder({
    'a.md':
      block('Setup', 'CREATE TABLE t AS SELECT 1 AS k;') +
      block('Connection 1', 'BEGIN;\nSELECT k FROM t;') +
      block('Connection 2', 'UPDATE t SET k = 2;') +
      block('Connection 1', 'SELECT k FROM t;\nCOMMIT;'),
  })
  const subject = 'lab:nodes=1,mutant=snapshot-per-statement'
  expect((await replayInput(`${folder}/a.md`, { subject })).exitCode).toBe(1)
})

test('\\connect gives a new session, and set_config has the effect of SET', async () => {
  const server = await useMisbehavingServer({
    text: `CREATE TEMP TABLE b (k int);\n\\connect\nCREATE TEMP TABLE b (k int);
CREATE SCHEMA north; CREATE TABLE north.t AS SELECT 1 AS k;
SELECT set_config('search_path', 'north', false);\nSELECT k FROM t;\n`,
  })
  expect(await server.replay(0)).toContain(
    '6 statements (83% executed on both, 17% in translation)',
  )
  await server.record(1)
  await server.run('check', 0)
  server.write(server.file, "SELECT set_config('default_order', 'desc', false);\nSELECT 1;\n")
  expect(await server.replay(3)).toContain('for all sessions')
})

test('a file that depends on a skipped statement is inconclusive in check too', async () => {
  const server = await useMisbehavingServer({
    text: `CREATE TABLE t (v text);\nINSERT INTO t VALUES ('a');\nDO $$ BEGIN DELETE FROM t; END $$;\n${ROWS}`,
  })
  await server.run('check --update --workload none --corpus cases --runs 1', 3)
  expect(await server.run('check', 3)).toContain('cases/a.sql:3')
})

const programs = findPostgres({ path: process.env.PATH })

test.skipIf(programs.kind === 'none')(
  'a server gets a storage clause, but only --scratch allows one that may leave files',
  async () => {
    if (programs.kind === 'none') return
    const { endpoints, stop } = await startPostgresCluster({
      programs,
      standbys: 0,
      replication: 'async',
    })
    onTestFinished(stop)
    const url = `postgres://goldeneye@127.0.0.1:${endpoints[0]?.port}/postgres`
    const client = new pg.Client(url)
    await client.connect()
    onTestFinished(() => client.end())
    await client.query(`CREATE ACCESS METHOD columnstore TYPE TABLE HANDLER heap_tableam_handler;
      CREATE TABLE seen (sql text);
      CREATE FUNCTION see() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO public.seen VALUES (current_query()); END';
      CREATE EVENT TRIGGER see ON ddl_command_end EXECUTE FUNCTION see()`)
    const takeMethods = async (): Promise<string> => {
      const { rows } = await client.query(
        "DELETE FROM seen RETURNING substring(sql, 'USING \\w+') AS m",
      )
      return [...new Set(rows.flatMap(({ m }) => m ?? []))].join()
    }
    const project = createProject(url, { profile: 'postgres' })
    const using = (method: string): string =>
      `CREATE TABLE t (k serial, v text) USING ${method};\n${ROWS}`

    await project.replay(using('heap'), 0)
    expect(await takeMethods()).toBe('USING heap')
    expect(await project.replay(using('columnstore'), 3)).toMatch(/script\.sql:1: .*--scratch/s)
    await project.run('check --update --workload none --corpus script.sql --runs 1', 3)
    await project.run('check --scratch postgres', 3)
    expect(await takeMethods()).toBe('')

    await project.run('check --update --runs 1 --scratch postgres', 0)
    await project.run('check --scratch postgres', 0)
    expect(await takeMethods()).toBe('USING columnstore')
    expect(await project.replay(using('nosuch'), 0, '--scratch postgres')).toContain(
      'the server rejected the original',
    )
    await project.run('check --update --runs 1 --scratch postgres', 0)
    await project.run('check --scratch postgres', 0)
    const rebuilt = `${using('columnstore')}ALTER TABLE t ADD CHECK (k > 0);`
    expect(await project.replay(rebuilt, 3, '--scratch postgres')).toContain('rebuilt')
  },
  300_000,
)
