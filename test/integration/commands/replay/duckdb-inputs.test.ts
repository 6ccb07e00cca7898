import { mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { CommandOptions } from '../../../../src/commands/shared/options.js'
import { type Lab, startLab } from '../../../../src/lab/lab.js'
import { formatFinalSummary } from '../../../../src/report/console/final.js'
import { createTemporaryFolder } from '../../../../src/targets/processes/managed-folder.js'
import { findExtensions } from '../../../ducklake-client/extensions.js'
import { dbtLine, writeFolder } from '../../../unit/cases/import/inputs.js'
import { replayInput } from '../../../unit/commands/replay/replay-input.js'

const directory = createTemporaryFolder('goldeneye-test-')
/** A folder that the server can read. */
const shared = join(directory, 'shared')
const buoys = join(directory, 'buoys.csv')
let lab: Lab
let subject: string

beforeAll(async () => {
  mkdirSync(shared)
  writeFileSync(buoys, 'id,color\n1,red\n2,green\n')
  lab = await startLab({ nodes: 1, directory: join(directory, 'lab'), copies: shared })
  subject = `postgres://goldeneye@127.0.0.1:${lab.endpoints[0]?.port}/lab`
})

afterAll(async () => {
  await lab.close()
  rmSync(directory, { recursive: true })
})

function replay(statements: readonly string[], flags: CommandOptions<'replay'> = {}) {
  return replayInput(writeFolder({ 'a.sql': statements.join(';\n') }), flags)
}

describe('rewriting', () => {
  test('keeps the values after a generated column, method calls and renamed temporary tables', async () => {
    const run = await replay(
      [
        'CREATE TEMP TABLE draft (w INTEGER, d INTEGER GENERATED ALWAYS AS (w * 2), wood VARCHAR)',
        "INSERT INTO draft VALUES (3, '')",
        'ALTER TABLE temp.draft RENAME TO planks',
        'SELECT wood.upper() AS loud FROM planks',
      ],
      { subject, mutant: 'empty-text-as-null' },
    )
    expect(run).toMatchObject({ exitCode: 1, input: { compared: 4 } })
  })

  const BROKEN = ['SELECT nope', "WITH c AS (SELECT 1) FROM query_table('c')", "SELECT ''"]

  test("a statement that it breaks is goldeneye's limitation, unlike a mistake in the script", async () => {
    const run = await replay(BROKEN)
    expect(run).toMatchObject({ exitCode: 3, input: { compared: 1, failedOnBoth: 1, skipped: 1 } })
    expect(run.reason).toMatch(/a\.sql:2: .*limitation of goldeneye/)
  })

  test('a bug beside a limitation and a skipped load is still found', async () => {
    const run = await replay([`CREATE TABLE t AS FROM '${buoys}'`, 'FROM t', ...BROKEN], {
      subject,
      mutant: 'empty-text-as-null',
    })
    expect(run).toMatchObject({ exitCode: 1, findings: [{ line: 5 }] })
  })
})

describe('files', () => {
  test('moved exports reach a server that shares no files', async () => {
    const folder = writeFolder({ 'import.sql': "IMPORT DATABASE 'parquet'; SELECT id FROM t;" })
    const instance = await DuckDBInstance.create()
    await (await instance.connect()).run(`
      CREATE TABLE t (id UBIGINT, g TEXT AS (id), l TEXT[], b BLOB, s TEXT);
      INSERT INTO t VALUES (18446744073709551615, ['a, b', NULL, ''], '\\x00', '\${schema}''s'), (1, [], '', '');
      EXPORT DATABASE '${folder}/old' (FORMAT parquet)`)
    instance.closeSync()
    renameSync(join(folder, 'old'), join(folder, 'parquet'))
    expect(
      await replayInput(join(folder, 'parquet'), { subject, mutant: 'ubigint-as-bigint' }),
    ).toMatchObject({ exitCode: 1, input: { statements: 2, compared: 2 } })
    expect(await replayInput(join(folder, 'import.sql'), { subject })).toMatchObject({
      exitCode: 0,
      input: { statements: 3, compared: 3 },
    })
  })

  const DBT_LOG = [
    'On seed.dock.boats: create table "dock"."main"."boats" ("id" integer,"tows" integer)',
    `On seed.dock.boats: \n  COPY "dock"."main"."boats" FROM '/ci/dock/seeds/boats.csv' (FORMAT CSV, HEADER TRUE)\n  ...`,
    'On model.dock.r: create table "dock"."main"."r" as (select a.id from boats a left join boats b on a.tows = b.id);',
  ]
    .map(dbtLine)
    .join('')

  test('a dbt seed is loaded, and a missing one is inconclusive', async () => {
    const project = writeFolder({
      'logs/dbt.log': DBT_LOG,
      'seeds/boats.csv': 'id,tows\n1,2\n2,\n',
    })
    expect(await replayInput(project, { subject, mutant: 'left-join-loses-rows' })).toMatchObject({
      exitCode: 1,
      input: { compared: 3 },
    })
    const run = await replayInput(writeFolder({ 'dbt.log': DBT_LOG }))
    expect(run.exitCode).toBe(3)
    expect(run.reason).toMatch(/tables were empty.*dbt\.log:2/)
  })

  test('a server is not blamed for a file that it did not get', async () => {
    for (const subjectFiles of [undefined, writeFolder({})]) {
      const run = await replay([`FROM '${buoys}'`], { subject, subjectFiles })
      expect(run).toMatchObject({ exitCode: 3, findings: [], input: { skipped: 1 } })
      expect(run.input.groups[0]?.reason).toContain('--subject-files')
    }
  })

  test('a server gets a temporary copy in --subject-files, and is blamed for wrong rows', async () => {
    const run = await replay([`SELECT color[9:] FROM '${buoys}'`], {
      subject,
      subjectFiles: shared,
      mutant: 'empty-text-as-null',
    })
    expect(run).toMatchObject({ exitCode: 1, input: { compared: 1 } })
    expect(readdirSync(shared)).toEqual([])
  })

  test('written files are read back by pattern, and equal names stay apart', async () => {
    const run = await replay([
      "COPY (SELECT 1 AS y, 2 AS n) TO 'a/t' (FORMAT parquet, PARTITION_BY (y))",
      "COPY (SELECT 1 AS y, 2 AS m) TO 'b/t' (FORMAT parquet, PARTITION_BY (y))",
      "SELECT n, m FROM read_parquet('a/t/*/*.parquet'), 'b/t/**/*.parquet'",
    ])
    expect(run).toMatchObject({ exitCode: 0, input: { compared: 3 } })
  })
})

test('the lab writes files, and starts each attempt with the same settings and secrets', async () => {
  const run = await replay(
    [
      "COPY (SELECT 1 AS id) TO 'tides.parquet' (FORMAT parquet)",
      'SET threads = 1',
      'CREATE SECRET web (TYPE http)',
      "ATTACH 'depot.db' AS depot (RECOVERY_MODE NO_WAL_WRITES)",
      'CREATE TABLE depot.crates AS SELECT 1 AS id',
      'DETACH depot',
      "ATTACH 'depot.db' AS depot",
      'SELECT id FROM depot.crates',
      'PRAGMA disable_checkpoint_on_shutdown',
      '.mode csv',
    ],
    { subject: 'lab:nodes=1' },
  )
  expect(run).toMatchObject({ exitCode: 0, findings: [], input: { compared: 8 } })
  expect(run.conclusion).toContain('10 statements (80% executed on both)')
})

describe('the verdict', () => {
  test.each([
    ['whole', {}],
    ['streamed', { fromBytes: 1 }],
  ])('includes a sample of a table that is only loaded (%s)', async (_, windows) => {
    const folder = writeFolder({
      'a.sql':
        'CREATE TABLE t AS SELECT (18446744073709551615 - range)::UBIGINT AS n FROM range(11000);\nALTER TABLE t RENAME TO u;\nSELECT count(*) FROM u;',
    })
    expect(
      await replayInput(folder, { subject, mutant: 'ubigint-as-bigint' }, windows),
    ).toMatchObject({ exitCode: 1, input: { statements: 3 } })
  })

  test('names a skipped ATTACH instead of its consequences, and counts failures once', async () => {
    const run = await replay([
      "ATTACH 'sqlite:a.db' AS crm",
      'USE crm',
      'FROM a',
      'FROM b',
      'SELECT 1',
    ])
    const terminal = formatFinalSummary(run, { color: false, folder: '', columns: 1000 }).join('\n')
    expect(run.exitCode).toBe(3)
    expect(run.reason).toMatch(/ATTACH did not run: .*a\.sql:1/)
    expect(terminal).toMatch(/first failure: .*a\.sql:1: skipped/)
    expect(terminal).toContain('3 failed on both sides')
    expect(terminal).toContain('3 of 5 statements fail on both sides')
  })

  test('ignores a skipped ATTACH that nothing uses', async () => {
    expect(await replay(["ATTACH 'sqlite:a.db' AS crm", 'SELECT 1', 'SELECT 2'])).toMatchObject({
      exitCode: 0,
    })
  })
})

describe('a script that attaches a lake', () => {
  const extensions = findExtensions()
  const LAKE = [
    `ATTACH 'ducklake:${directory}/harbor.ducklake' AS harbor (DATA_PATH '${directory}/harbor/')`,
    'USE harbor',
    `CREATE TABLE berths AS FROM '${buoys}'`,
    "COPY berths TO 'more.parquet'",
    "CALL ducklake_add_data_files('harbor', 'berths', 'more.parquet')",
    'FROM berths',
  ]

  test.skipIf('missing' in extensions)(
    'gets clients, while other scripts go to the server',
    async () => {
      const flags = {
        subject,
        extensionDir: 'folder' in extensions ? extensions.folder : '',
        timeout: '5m',
      }
      const run = await replay(LAKE, flags)
      expect(run).toMatchObject({
        exitCode: 0,
        input: { compared: 6 },
        subject: { name: `ducklake:${subject}` },
      })
      expect(readdirSync(directory).join()).not.toContain('harbor')
      const folder = writeFolder({
        'a.sql': LAKE[0] ?? '',
        'b.sql': 'SELECT 18446744073709551615::UBIGINT',
      })
      expect(await replayInput(folder, { ...flags, mutant: 'ubigint-as-bigint' })).toMatchObject({
        exitCode: 1,
        input: { compared: 2 },
      })
    },
  )

  test.skipIf('missing' in extensions)('finds a bug in the catalog server', async () => {
    const extensionDir = 'folder' in extensions ? extensions.folder : ''
    const run = await replay(LAKE.slice(0, 3), {
      subject,
      extensionDir,
      timeout: '5m',
      mutant: 'no-copy',
    })
    expect(run.exitCode).toBe(1)
  })

  test('is inconclusive without the extension', async () => {
    const run = await replay(LAKE, { extensionDir: writeFolder({}) })
    expect(run).toMatchObject({ exitCode: 3, input: { skipped: 6 } })
    expect(run.notRun[0]?.because).toContain('--extension-dir')
  })
})
