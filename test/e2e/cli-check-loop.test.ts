import { appendFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { startLab } from '../../src/lab/lab.js'
import { findBindingsPackage } from '../../src/targets/duckdb/installed.js'
import { LIBRARY_NAME } from '../other-library.js'
import {
  CORPUS_ONLY,
  expectExit,
  lab,
  newProject,
  OLD,
  readSuite,
  SCRIPT,
  SMALL,
} from './check-project.js'
import { goldeneye, NETWORK_SETTINGS } from './cli.js'
import { unrulyServer } from './unruly-server.js'

test('a regression can be rerun, fixed and accepted case by case', async () => {
  const place = newProject()
  writeFileSync(join(place.folder, 'corpus/b.sql'), "SELECT 'inf'::DOUBLE;\n")
  const recording = await expectExit(place, ['check', ...lab(OLD), ...SMALL], 0)
  expect(recording).toMatch(/^Accepted failures, most severe first:\n +1\. .*Wrong \w+ value/m)
  expect(recording).not.toContain('0 findings')
  expect(recording).not.toContain('described as binary')
  const recorded = readSuite(place)
  const worse = [...lab(`${OLD}+plus-inf`), '--reduce-budget', '0']

  const first = await goldeneye(place, ['check', 'corpus', '--bail', ...worse])
  expect(first.code).toBe(1)
  expect(first.stderr).toMatch(/regression in corpus\/corpus-a-sql-\w+: .*DOUBLE value.*got \+Inf/)
  expect(first.stdout).toContain('1 of 2 cases')
  const [, name = ''] = /goldeneye check (corpus\/\S+) --subject/.exec(first.stdout) ?? []
  await expectExit(place, ['check', 'corpus/b.sql', ...worse], 1)
  expect(await expectExit(place, ['check', name, ...lab(OLD)], 0)).toContain(
    'no regressions; 1 case',
  )

  expect(await expectExit(place, ['check', '--last-failed', ...worse], 1)).toContain('corpus-b-sql')
  await expectExit(place, ['check', '--last-failed', '--update', ...worse], 0)
  const changed = Object.entries(readSuite(place)).filter(
    ([file, text]) => file.includes('/') && recorded[file] !== text,
  )
  expect(changed.map(([file]) => file)).toEqual([
    expect.stringMatching(/corpus-b-sql-\w+\.expected$/),
  ])
  await expectExit(place, ['check', 'corpus/b.sql', '--strict', ...worse], 0)
  expect(await expectExit(place, ['check', '--last-failed', ...worse], 2)).toContain(
    'nothing to run',
  )
  expect(await expectExit(place, ['check', 'smoke/999', ...worse], 2)).toContain('has no case')
  expect(
    await expectExit(place, ['check', ...worse], 2, { GOLDENEYE_BASELINE: 'duckdb' }),
  ).toContain('cannot use a baseline')
})

test('a corpus file or statement that was never recorded is expected to pass', async () => {
  const place = newProject()
  const check = ['check', ...lab(OLD), '--reduce-budget', '0']
  await expectExit(place, [...check, ...SMALL], 0)
  writeFileSync(join(place.folder, 'corpus/new.sql'), 'SELECT 1;\n')
  appendFileSync(join(place.folder, 'corpus/a.sql'), 'SELECT 2;\n')
  expect(await expectExit(place, check, 0)).toContain('no regressions; 2 cases')
  for (const file of ['corpus/new.sql', 'corpus/a.sql'])
    appendFileSync(join(place.folder, file), "SELECT '';\n")
  const red = await expectExit(place, check, 1)
  expect(red).toContain('2 checks regressed in 2 cases')
  expect(red).toMatch(/^regressed: corpus\/corpus-a-sql-\w+, corpus\/corpus-new-sql/m)
  await expectExit(place, [...check, 'corpus', '--update'], 0)
  expect(await expectExit(place, [...check, '--strict'], 0)).not.toContain('added or edited')
  writeFileSync(join(place.folder, 'corpus/skipped.sql'), 'GRANT ALL ON t TO somebody;\n')
  await expectExit(place, check, 2)
  rmSync(join(place.folder, 'corpus/skipped.sql'))
  writeFileSync(
    join(place.folder, 'corpus/skipped.test'),
    'require spatial\n\nstatement ok\nSELECT 1\n',
  )
  await expectExit(place, check, 3)
  expect(
    await expectExit(place, [...check, '--update', '--runs', '1', '--corpus', 'corpus/a.sql'], 0),
  ).toMatch(/removes recorded cases, because --corpus .*\): corpus\/corpus-new-sql-\w+$/m)
})

const CLIENT_ARGS = '"keys":4,"lists":8,"serializable":false'
const WRITERS = [1, 2, 3, 4]

/** One transaction in eight rolls back, so these 140 transactions have many rollbacks. */
const TRANSACTIONS = `-- goldeneye case 1
${WRITERS.map((n) => `-- @session s${n}`).join('\n')}
-- @session v1
-- @session r1
-- @session home
CREATE TABLE lists (k INTEGER PRIMARY KEY, v VARCHAR);
CREATE TABLE registers (k INTEGER PRIMARY KEY, v INTEGER);
CREATE TABLE accounts (k INTEGER PRIMARY KEY, v INTEGER, balance INTEGER);
INSERT INTO lists SELECT range, '0' FROM range(8);
INSERT INTO registers VALUES (0, 0), (1, 0), (2, 0), (3, 0);
INSERT INTO accounts VALUES (0, 0, 100), (1, 0, 100), (2, 0, 100), (3, 0, 100);
${WRITERS.map((n) => `-- @client s${n} transactions-writer {"seed":${n},"transactions":35,${CLIENT_ARGS}}`).join('\n')}
-- @client v1 transactions-reader {"writers":${WRITERS.length},"waitMs":200,${CLIENT_ARGS}}
-- @close home
-- @client r1 transactions-reader {"writers":0,"waitMs":28,${CLIENT_ARGS}}
`

test('a worse anomaly fails the job, although it displaces a recorded one', async () => {
  const place = newProject(TRANSACTIONS)
  const record = ['check', '--update', ...CORPUS_ONLY, '--runs', '1', '--reduce-budget', '0']
  await expectExit(place, [...record, ...lab('snapshot-per-statement')], 0)
  expect(JSON.stringify(readSuite(place))).toMatch(/fail (?:state|lost-commit)\//)
  const worse = lab('snapshot-per-statement+rollback-ignored')
  expect(await expectExit(place, ['check', ...worse, '--reduce-budget', '0'], 1)).toContain(
    'rolled back',
  )
})

test("a change of the server's DuckDB is named and is no regression, unlike a bug beside it", async () => {
  const place = newProject(
    "SELECT count(struct_keys(CASE WHEN i < 0 THEN {'a': i} END)) FROM range(3) AS r(i);\nSELECT 'last statement';\n",
  )
  const env = { ...NETWORK_SETTINGS, XDG_CACHE_HOME: join(place.folder, 'cache') }
  const start = async (options = {}) => {
    const server = await startLab({ nodes: 1, ...options })
    onTestFinished(() => server.close())
    return [
      '--subject',
      `postgres://goldeneye@127.0.0.1:${server.endpoints[0]?.port}/lab?sslmode=disable`,
    ]
  }
  await expectExit(place, ['check', ...(await start()), ...SMALL], 0)
  await expectExit(
    place,
    ['replay', 'corpus/a.sql', '--subject', 'duckdb@2.0.0', '--reference', 'duckdb@2.0.0'],
    0,
    env,
  )
  const library = join(
    env.XDG_CACHE_HOME,
    'goldeneye/duckdb/2.0.0/node_modules',
    findBindingsPackage(),
    LIBRARY_NAME,
  )
  const moved = await start({ library })
  const green = await expectExit(place, ['check', 'corpus', ...moved], 0, env)
  expect(green).toContain('1 changed with the DuckDB version')
  expect(green).toMatch(
    /DuckDB version has changed since the suite was recorded: it was 1\.5\.\d+, and is 2\.0\.0/,
  )
  const upstream = Number(new URL(moved[1] ?? '').port)
  const { url } = await unrulyServer({
    does: 'fails when it is done',
    at: /last statement/,
    upstream,
  })
  const red = await expectExit(place, ['check', 'corpus', '--subject', url], 1, env)
  expect(red).toMatch(/regressed in 1 case.* 1 changed with the DuckDB version/)
  expect(red).not.toContain('--reference duckdb@2.0.0')
})

test('a wrong count in a tag does not hide the rows, and a lost COMMIT is a regression until it is recorded', async () => {
  const place = newProject(`BEGIN;\n${SCRIPT}COMMIT;\nFROM t;\n`)
  const check = (mutants: string) => ['check', 'corpus', ...lab(mutants), '--reduce-budget', '0']
  await expectExit(place, ['check', ...lab('tag-count-off'), ...SMALL], 0)
  await expectExit(place, check('tag-count-off+nan-as-null'), 1)
  const { url } = await unrulyServer({ does: 'hangs up', at: /COMMIT \/\* last/ })
  const other = newProject('CREATE TABLE t (i INT);\nBEGIN;\nINSERT INTO t VALUES (1);\nCOMMIT;\n')
  await expectExit(other, ['check', '--subject', url, ...SMALL], 0)
  writeFileSync(
    join(other.folder, 'corpus/b.sql'),
    'CREATE TABLE t (i INT);\nBEGIN;\nINSERT INTO t VALUES (1);\nCOMMIT /* last */ WORK;\nFROM t;\n',
  )
  const lost = ['check', 'corpus', '--subject', url, '--reduce-budget', '0']
  await expectExit(other, lost, 1)
  await expectExit(other, [...lost, '--update'], 0)
  await expectExit(other, [...lost, '--strict'], 0)
})
