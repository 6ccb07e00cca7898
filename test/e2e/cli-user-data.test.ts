import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { type InputCase, loadInputs } from '../../src/commands/shared/inputs/load-inputs.js'
import { findSetups } from '../../src/commands/shared/inputs/setups.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import { startPostgres } from '../postgres/server.js'
import { startTestServer } from '../unit/lab/pgwire/harness.js'
import { goldeneye, newPlace } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import {
  changes,
  createUserData,
  type Dialect,
  DUCKDB,
  POSTGRES,
  snapshotEndpoint,
} from './user-data.js'

/** Scripts that name the user's objects. Together they try every kind of change to such an object. */
const FILES = join(import.meta.dirname, 'user-files')
const SHORT = ['--seed', '1', '--confirm', '1', '--reduce-budget', '1s']
/** The smoke checks and generated cases. No seed may change the user's data. */
const SEARCH = ['run', '--cases', '9', ...SHORT]
/** Cases that roll back changes to tables, schemas and databases with the names of the user's. */
const ROLLBACKS = [
  `CREATE TABLE t0 (id INTEGER PRIMARY KEY);
BEGIN;
INSERT INTO t0 VALUES (1);
DROP TABLE t0;
ROLLBACK;
DELETE FROM t0;
DROP TABLE t0;
BEGIN;
CREATE TABLE t (id INTEGER PRIMARY KEY);
INSERT INTO t VALUES (1), (1);
ROLLBACK;
DROP TABLE IF EXISTS t;`,
  `-- goldeneye case 1
CREATE TABLE t (id INTEGER);
BEGIN;
ATTACH ':memory:' AS \${db:crm};
CREATE TABLE \${db:crm}.orders (id INTEGER);
USE \${db:crm};
ROLLBACK;
-- @session b
BEGIN;
CREATE SCHEMA \${schema:sales};
DELETE FROM t;
ROLLBACK;
SELECT id FROM t;`,
]
const SEARCH_IN_TRANSACTIONS = ['run', '--cases', '2', ...SHORT]
const SEARCH_ON_POSTGRES = ['run', '--cases', '2', ...SHORT]
const REPLAY = ['replay', '--reduce-budget', '1s']
/**
 * Once reduction removes a CREATE, the remaining statements may refer to the user's table of the
 * same name.
 */
const REDUCE = ['reduce', join(FILES, 'one-difference.sql'), '--max-executions', '30']
/** The user has a schema whose name also starts with `goldeneye_`. */
const CLEAN = ['clean', '--older-than', '0']

const IGNORES_PLACES = ['search-path-ignored', 'use-ignored'] as const

/** A busy machine takes ten times as long. */
const PATIENT = { timeout: 600_000 }

/** Exit codes of a command that completed: agreement, findings or inconclusive. */
const DONE = [0, 1, 3]
/** The command refuses to run if a case cannot get its own schema. */
const REFUSED = [2]

interface Asked {
  readonly args: readonly string[]
  readonly url: string
  readonly dialect: Dialect
  readonly codes?: readonly number[]
}

/** The scripts lack the user's objects on purpose, so none may run with a script that would become its setup. */
async function groupUnrelatedFiles(): Promise<readonly (readonly string[])[]> {
  const groups: InputCase[][] = []
  for (const name of readdirSync(FILES)) {
    const { cases } = await loadInputs([join(FILES, name)])
    const links = await Promise.all(groups.map((group) => findSetups([...group, ...cases])))
    const unrelated = groups[links.findIndex(({ size }) => size === 0)]
    if (unrelated) unrelated.push(...cases)
    else groups.push([...cases])
  }
  return groups.map((group) => group.map(({ file }) => file))
}

const FILE_GROUPS = await groupUnrelatedFiles()

async function expectLeftAlone({ args, url, dialect, codes = DONE }: Asked): Promise<void> {
  const before = await snapshotEndpoint(url, dialect)
  for (const files of args === REPLAY ? FILE_GROUPS : [[]]) {
    const place = newPlace()
    if (args === SEARCH_IN_TRANSACTIONS) writeFixedWorkloads(place, { rollbacks: ROLLBACKS })
    const { code, stdout, stderr } = await goldeneye(place, [...args, ...files, '--subject', url])
    const after = await snapshotEndpoint(url, dialect)
    expect(changes(before, after)).toEqual({ gone: [], left: [] })
    expect(codes, stdout + stderr).toContain(code)
  }
}

/**
 * Starts a server with the user's data, then enables the mutants, which acknowledge statements but
 * ignore them.
 */
async function duckdbServer(mutants: readonly MutantName[]): Promise<string> {
  const mutations = new Set<MutantName>()
  const server = await startTestServer({}, mutations)
  onTestFinished(() => server.close())
  await createUserData(server.url, DUCKDB)
  for (const mutant of mutants) mutations.add(mutant)
  return server.url
}

const found = findPostgres({ path: process.env.PATH })
const onPostgres = found.kind === 'found' ? test : test.skip
if (found.kind === 'none') process.stderr.write(`SKIPPED: a user's PostgreSQL; ${found.reason}\n`)

interface Row {
  readonly args: readonly string[]
  readonly mutants: readonly MutantName[]
  readonly codes: readonly number[]
}

const NAME = 'goldeneye $args.0 leaves user data unchanged, $mutants'

async function expectLeftAloneOnDuckDB({ args, mutants, codes }: Row): Promise<void> {
  await expectLeftAlone({ args, url: await duckdbServer(mutants), dialect: DUCKDB, codes })
}

test.each<Row>([
  { args: SEARCH_IN_TRANSACTIONS, mutants: ['rollback-ignored'], codes: [1] },
  { args: SEARCH, mutants: ['create-schema-ignored'], codes: REFUSED },
  { args: REPLAY, mutants: [], codes: DONE },
  { args: REPLAY, mutants: IGNORES_PLACES, codes: DONE },
  { args: REDUCE, mutants: [...IGNORES_PLACES, 'duplicate-row-lost'], codes: DONE },
  { args: CLEAN, mutants: [], codes: DONE },
])(NAME, PATIENT, expectLeftAloneOnDuckDB)

// The rows above have each of these commands, and each of these bugs.
test.each<Row>([
  { args: SEARCH, mutants: IGNORES_PLACES, codes: DONE },
  { args: REPLAY, mutants: ['rollback-ignored'], codes: DONE },
])(NAME, { ...PATIENT, tags: 'slow' }, expectLeftAloneOnDuckDB)

async function expectLeftAloneOnPostgres(...commands: (readonly string[])[]): Promise<void> {
  const server = await startPostgres({ settings: () => ({ max_prepared_transactions: '10' }) })
  if ('reason' in server) throw new Error(server.reason)
  onTestFinished(server.stop)
  const { host, port, user, database } = server.settings
  const url = `postgres://${user}@${host}:${port}/${database}`
  await createUserData(url, POSTGRES)
  for (const args of commands) await expectLeftAlone({ args, url, dialect: POSTGRES })
}

onPostgres('replay and clean leave user data in PostgreSQL unchanged', PATIENT, () =>
  expectLeftAloneOnPostgres(REPLAY, CLEAN),
)

onPostgres('run leaves user data in PostgreSQL unchanged', { ...PATIENT, tags: 'slow' }, () =>
  expectLeftAloneOnPostgres(SEARCH_ON_POSTGRES),
)

test('goldeneye replay leaves local files unchanged', PATIENT, async () => {
  const place = newPlace()
  const files = join(place.folder, 'files')
  mkdirSync(files)
  writeFileSync(join(files, 'users.csv'), 'id,name\n1,Ada\n')
  const script = join(place.folder, 'files.sql')
  writeFileSync(script, writingInto(files))
  const args = ['replay', script, '--subject', await duckdbServer([])]
  const { code, stdout, stderr } = await goldeneye(place, args)
  expect(readdirSync(files)).toEqual(['users.csv'])
  expect(readFileSync(join(files, 'users.csv'), 'utf8')).toBe('id,name\n1,Ada\n')
  expect(DONE, stdout + stderr).toContain(code)
})

test('a statement that goldeneye does not send is named, with the reason', PATIENT, async () => {
  const place = newPlace()
  const script = join(place.folder, 'grant.sql')
  writeFileSync(script, 'CREATE TABLE t (a INTEGER); GRANT ALL ON t TO bob; SELECT a FROM t;')
  const { code, stdout } = await goldeneye(place, ['replay', script, '--subject', 'lab:nodes=1'])
  expect(stdout).toContain('not executed: 1 statement, only PostgreSQL has GRANT')
  expect(code).toBe(0)
})

function writingInto(folder: string): string {
  return `
    CREATE TABLE t AS SELECT 1 AS a;
    COPY t TO '${folder}/users.csv' (HEADER);
    COPY t TO ('${folder}/' || 'users.csv');
    COPY t TO "${folder}/users.csv";
    SET VARIABLE target = '${folder}/users.csv';
    COPY t TO (getvariable('target'));
    PREPARE p AS COPY t TO $1;
    EXECUTE p('${folder}/users.csv');
    COPY t TO 'x' (FORMAT csv, PER_THREAD_OUTPUT true, FILENAME_PATTERN '../../../../../../${folder}/users');
    COPY (SELECT 2 AS a) TO '${folder}/orders.parquet';
    EXPORT DATABASE '${folder}/export';
    ATTACH '${folder}/crm.duckdb' AS crm;
    CREATE TABLE crm.t (a INTEGER);
    SELECT a FROM t;`
}
