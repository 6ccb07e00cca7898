import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { type Misbehavior, rewrite } from '../../../../bench/sensitivity/misbehavior.js'
import { findPostgres } from '../../../../src/targets/postgres-server/binaries.js'
import { startPostgresCluster } from '../../../../src/targets/postgres-server/cluster.js'
import { createProject } from '../../../cluster/project.js'
import { useTextRelay } from '../../../harness/text-relay.js'
import { useMisbehavingServer } from '../../bench/misbehaving.js'

const TWO_ACTIONS = `CREATE TABLE t (k integer);
ALTER TABLE t ADD COLUMN a text, ADD COLUMN b date;
INSERT INTO t (k, a) VALUES (1, 'x');
SELECT * FROM t;
`
const SEVERAL_ACTIONS = /^(ALTER TABLE \S+) (ADD COLUMN a text), (ADD COLUMN b date)$/
const TRANSLATED = /translated: 1 statement, the server rejected the original: .*\(cases\/a.sql:2\)/

describe('an ALTER TABLE with several actions', () => {
  const splitActions: Misbehavior = {
    match: SEVERAL_ACTIONS,
    act: async ({ sql, execute }) => {
      await execute(sql.replace(SEVERAL_ACTIONS, '$1 $2'))
      return execute(sql.replace(SEVERAL_ACTIONS, '$1 $3'))
    },
  }
  const loseAction: Misbehavior = { match: SEVERAL_ACTIONS, act: rewrite(SEVERAL_ACTIONS, '$1 $2') }

  test('is translated only for a server that rejects it, and the summary says so', async () => {
    const server = await useMisbehavingServer({ text: TWO_ACTIONS })
    const output = await server.replay(0)
    expect(output).toMatch(TRANSLATED)
    expect(output).toContain('(75% executed on both, 25% in translation)')
    expect(await server.replay(0, splitActions)).toContain('(100% executed on both)')
    expect(await server.replay(1, loseAction)).toContain('ADD COLUMN a text, ADD COLUMN b date;')
  })

  test('is a regression if the server accepted it when the suite was recorded', async () => {
    const server = await useMisbehavingServer({ text: TWO_ACTIONS })
    await server.record(1, splitActions)
    expect(await server.run('check', 0, splitActions)).not.toContain('translated')
    await server.run('check', 1)
  })

  test('keeps its recorded translation in check, beside which a bug still fails', async () => {
    const server = await useMisbehavingServer({ text: TWO_ACTIONS })
    await server.record(1)
    expect(await server.run('check', 0)).toContain('translated: 1 statement')
    await server.run('check', 1, { match: /^INSERT/, act: rewrite("'x'", "'y'") })
  })
})

test('a bug beside a rejected original counts, even if only the first attempt has it', async () => {
  const server = await useMisbehavingServer({ text: `SELECT 41 AS n;\n${TWO_ACTIONS}` })
  await server.replay(1, { match: /^SELECT 41/, nth: 1, act: rewrite('41', '42') })
})

const toTrace = (...lines: object[]) =>
  lines.map((one) => `${JSON.stringify({ kind: 'sql', session: 's', ...one })}\n`).join('')

test.each([
  [
    'psql',
    'sql',
    "CREATE TABLE t (k integer, v text);\nINSERT INTO t VALUES ($1, $2) \\bind 1 'a' \\g\nSELECT v FROM t WHERE k = $1 \\bind 1 \\g\n",
  ],
  [
    'a trace',
    'jsonl',
    toTrace(
      { sql: 'CREATE TABLE t (k integer, v text)' },
      {
        sql: 'INSERT INTO t VALUES ($1, $2)',
        delivery: 'extended',
        params: [{ text: '1' }, { type: 'VARCHAR', text: 'a' }],
      },
      { sql: 'SELECT v FROM t WHERE k = $1 + 1', delivery: 'extended', params: [{ text: '0' }] },
    ),
  ],
])('the server gets the untyped parameters of %s', async (_, extension, text) => {
  const server = await useMisbehavingServer({ text, extension })
  const match = /VALUES \(\$1, \$2\)/
  const output = await server.replay(0, { match, act: ({ execute }) => execute() })
  expect(output).toContain('3 statements (100% executed on both)')
  await server.replay(1, { match, act: rewrite('$2', 'upper($2)') })
})

const FILL = `CREATE TABLE t (k integer, v text);
INSERT INTO t VALUES (1, 'a|b'), (2, NULL), (3, ''), (4, 'say "x"');
`

describe('a pass needs the point of the file', () => {
  const queryTable = 'SELECT k FROM t;\n'
  test.each([
    [`CREATE TABLE t (k integer, v text);\nINSERT INTO t VALUES (1);\n${queryTable}`, 'was empty'],
    ['CREATE TABLE t (k integer, v text);\nINSERT INTO t VALUES (1);\n', 'was empty'],
    [`${FILL}SELECT to_char(k, '9') FROM t;\n`, 'no query of a file was compared'],
    [`${FILL}WITH d AS (DELETE FROM t RETURNING k) SELECT k FROM d;\n`, 'writes in a WITH clause'],
    [`${FILL}SELECT k FROM t WHERE k ISN'T' 1;\n${queryTable}`, 'a statement was not tested'],
    [
      `${FILL}BEGIN; DECLARE c CURSOR FOR SELECT k FROM t; DELETE FROM t; FETCH ALL FROM c; COMMIT;\n${queryTable}`,
      'after a write',
    ],
  ])('%s is inconclusive', async (text, reason) => {
    const server = await useMisbehavingServer({ text })
    expect((await server.replay(3)).replaceAll(/\s+/g, ' ')).toContain(reason)
  })

  test('housekeeping, and a failed INSERT beside one that works, still pass', async () => {
    const text = `${FILL}INSERT INTO t VALUES (1);\nGRANT ALL ON t TO me;\nSELECT pg_advisory_lock(1);\n${queryTable}`
    await (await useMisbehavingServer({ text })).replay(0)
  })

  test('a table that no query reads is sampled', async () => {
    const text = `CREATE TABLE runs (k integer);\nSELECT k FROM runs;\n${FILL}`
    const server = await useMisbehavingServer({ text })
    await server.replay(1, {
      match: /^SELECT \* FROM \S+ ORDER BY 1/,
      act: rewrite('*', 'k, k AS v'),
    })
  })
})

describe('ordinary input', () => {
  const PASTE = `\ufeffme@box:~$ psql shop
psql (15.4, server 16.1)
Type "help" for help.

shop=# create table t (k integer);
CREATE TABLE
shop=# insert into t values (5);
INSERT 0 1
shop=# select k from t;
`
  test.each([
    [
      'a paste with a banner, saved on Windows',
      `\`\`\`sql\n${PASTE.slice(1)}\`\`\`\n`.replaceAll('\n', '\r\n'),
      3,
    ],
    ['a paste with a byte order mark', PASTE, 3],
    [
      'a type in an attached database',
      "ATTACH ':memory:' AS d;\nCREATE TYPE d.size AS ENUM ('s');\nCREATE TABLE d.t (k size);\nINSERT INTO d.t VALUES ('s');\nFROM d.t;\n",
      5,
    ],
    [
      'typed literals and ONLY',
      `${FILL}SELECT timestamp(3) '2020-01-02', double precision '1' FROM ONLY t;\nUPDATE ONLY t SET k = 5;\nDELETE FROM ONLY t WHERE v = '';\n`,
      5,
    ],
    [
      "rare forms of DuckDB's own tests",
      'CREATE TABLE g (a INT, b GENERATED ALWAYS AS (a + 1));\nINSERT INTO g VALUES (1_2e0_1);\nSELECT #1+#2 AS n FROM g;\n',
      3,
    ],
  ])('%s is compared in full', async (_, text, count) => {
    const server = await useMisbehavingServer({ text })
    expect(await server.replay(0)).toContain(`${count} statements (100% executed on both)`)
  })

  test("PostgreSQL's ways to make rows, and its search path, are translated", async () => {
    const text = `CREATE SCHEMA other;\nSET search_path TO other, public;\nCREATE TABLE t (k integer);
INSERT INTO t SELECT n FROM generate_series(1, 3) AS n;\nINSERT INTO t SELECT generate_series(4, 5) * 2;\nSELECT sum(k) FROM duckdb.query($$ FROM t; $$) r;\n`
    const server = await useMisbehavingServer({ text })
    expect(await server.replay(0)).toContain('translated: 4 statements')
    const output = await server.replay(1, { match: /sum\(k\)/, act: rewrite('sum(k)', 'sum(0)') })
    expect(output).toMatch(/expected +24\n/)
  })

  test('\\copy reads below the working directory, but no hidden file there', async () => {
    const load = (path: string) =>
      `CREATE TABLE t (k integer);\n\\copy t FROM '${path}' (FORMAT csv)\nSELECT k FROM t;\n`
    const server = await useMisbehavingServer({ text: load('data/t.csv') })
    for (const folder of ['data', '.private']) {
      mkdirSync(join(server.place.folder, folder))
      server.write(`${folder}/t.csv`, '1\n')
    }
    expect(await server.replay(0)).toContain('3 statements (100% executed on both)')
    server.write(server.file, load('.private/t.csv'))
    expect(await server.replay(3)).toContain('outside')
  })
})

const CURSOR = `${FILL}BEGIN;
DECLARE c CURSOR FOR SELECT k, v FROM t ORDER BY k;
FETCH 1 FROM c;
MOVE c;
FETCH ALL IN c;
FETCH NEXT FROM c;
CLOSE c;
COMMIT;
`

test('a server without cursors gets their queries, whose rows are compared', async () => {
  const server = await useMisbehavingServer({ text: CURSOR })
  expect(await server.replay(0)).toContain('(100% executed on both)')
  const request = (text: string) => text.replace(/\b(DECLAR|FETC|MOV|CLOS)[EH] /g, '$1_ ')
  server.configure({ url: await useTextRelay(server.url, { request }) })
  expect(await server.replay(0)).toContain('translated: 6 statements')
  await server.replay(1, { match: /OFFSET 2$/, act: rewrite('OFFSET 2', 'OFFSET 1') })
})

const programs = findPostgres({ path: process.env.PATH })

test.skipIf(programs.kind === 'none')(
  'PostgreSQL gets cursors, COPY with its options and several actions as written',
  async () => {
    if (programs.kind === 'none') return
    const { endpoints, stop } = await startPostgresCluster({
      programs,
      standbys: 0,
      replication: 'async',
    })
    onTestFinished(stop)
    const url = `postgres://goldeneye@127.0.0.1:${endpoints[0]?.port}/postgres`
    const output = await createProject(url, { profile: 'postgres' }).replay(
      `${CURSOR}COPY t TO STDOUT (FORMAT csv, HEADER, DELIMITER '|', NULL 'none', FORCE_QUOTE *);
COPY t (v) TO STDOUT WITH DELIMITER '|' NULL '';
\\copy (SELECT k FROM t) to stdout binary
ALTER TABLE t ADD COLUMN a text, DROP COLUMN v;
SELECT * FROM t;`,
      0,
    )
    expect(output).toContain('15 statements (100% executed on both)')
    expect(output).not.toContain('values of column v')
  },
)
