import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import pg from 'pg'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { startLab } from '../../src/lab/lab.js'
import { findExtensions } from '../ducklake-client/extensions.js'
import { startPostgres } from '../postgres/server.js'
import { goldeneye, newPlace } from './cli.js'

/** Writes the text to the file that the second argument names, then runs the command. */
function runOn(text: string, words: readonly string[]): ReturnType<typeof goldeneye> {
  const place = newPlace()
  writeFileSync(join(place.folder, words[1] ?? ''), text)
  return goldeneye(place, [...words])
}

const MIGRATION = `BEGIN;
CREATE TABLE boats (id serial PRIMARY KEY, name text, built timestamp(3) NOT NULL DEFAULT CURRENT_TIMESTAMP);
CREATE INDEX boats_by_name ON boats (name);
INSERT INTO boats (name) VALUES ('tern');
ALTER TABLE boats ADD COLUMN trips integer NOT NULL DEFAULT 0;
UPDATE boats SET trips = trips + 3;
COMMIT;`

const DUMP = `CREATE TABLE public.kites (id serial, color text, tails text[]);
COPY public.kites FROM stdin;
1\tsailor's red\t{a,"b c"}
\\.
CREATE INDEX CONCURRENTLY kites_by_id ON kites (id);
SELECT color, tails[2] FROM kites;`

test('a migration with a clock default and an indexed table runs on the default targets', async () => {
  const { code, stdout } = await runOn(MIGRATION, ['replay', 'boats.sql'])
  expect(stdout).toContain('(71% executed on both, 29% in translation)')
  expect(code).toBe(0)
})

test('a wrong update after ALTER TABLE on an indexed table is found', async () => {
  const lab = await startLab({ directory: join(newPlace().folder, 'lab'), nodes: 1 })
  onTestFinished(() => lab.close())
  await lab.mutate(new Set(['update-applied-twice']))
  const url = `postgres://u@127.0.0.1:${lab.endpoints[0]?.port}/lab`
  const flags = ['--profile', 'lab', '--subject', url, '--reduce-budget', '0']
  expect((await runOn(MIGRATION, ['replay', 'boats.sql', ...flags])).code).toBe(1)
})

test('an expected error in a .slt file ends at two empty lines', async () => {
  const text =
    'query error\nSELECT oar\n----\nNo luck.\n\nquery failed because:\n  no oar\n\n\nstatement error\nSELECT sail\n----\nNo.\n\nquery I\nSELECT 4\n----\n4\n'
  const { code, stdout } = await runOn(text, ['export', 'oars.slt', '--format', 'sql'])
  expect(stdout.match(/^SELECT.*/gm)).toEqual(['SELECT oar;', 'SELECT sail;', 'SELECT 4;'])
  expect(code).toBe(0)
})

test('an exported script with COPY data runs in DuckDB', async () => {
  const { stdout } = await runOn(DUMP, ['export', 'kites.sql', '--format', 'sql'])
  const duckdb = await (await DuckDBInstance.create()).connect()
  expect((await duckdb.runAndReadAll(stdout)).getRows()).toEqual([["sailor's red", 'b c']])
  duckdb.closeSync()
})

test('an exported test has the rows and the index, and expects no message from goldeneye', async () => {
  const { stdout } = await runOn(`${DUMP}\nFLY kites;`, ['export', 'kites.sql', '--format', 'test'])
  expect(stdout).toContain('query I\nINSERT INTO goldeneye_case.kites VALUES')
  expect(stdout).toContain('statement ok\nCREATE INDEX kites_by_id')
  expect(stdout).toContain('# FLY kites')
  expect(stdout).not.toContain('statement error')
})

const LAKE_TEST = [
  'require ducklake',
  "statement ok\nATTACH 'ducklake:{TEST_DIR}/bay.db' AS bay (DATA_PATH '{TEST_DIR}/bay', METADATA_CATALOG 'meta')",
  'statement ok\nCREATE TABLE bay.buoys AS SELECT 3 AS n',
  'query I\nSELECT table_name FROM meta.ducklake_table\n----\nbuoys',
].join('\n\n')

test('a DuckLake test file asks for the extension', async () => {
  const { code, stdout } = await runOn(LAKE_TEST, [
    'replay',
    'bay.test',
    '--subject',
    'duckdb',
    '--extension-dir',
    '.',
  ])
  expect(stdout).toContain('with --extension-dir')
  expect(code).toBe(3)
})

const postgres = await startPostgres()
const extensions = findExtensions()

if ('reason' in postgres) {
  process.stderr.write(`SKIPPED: translated files against PostgreSQL; ${postgres.reason}\n`)
  test.skip(`translated files against PostgreSQL: ${postgres.reason}`)
} else {
  const { host, port, user, database } = postgres.settings
  const url = `postgres://${user}@${host}:${port}/${database}?sslmode=disable`
  const client = new pg.Client(url)
  await client.connect()
  afterAll(async () => {
    await client.end()
    await postgres.stop()
  })

  test('DEALLOCATE of a statement that a driver prepared is not a finding', async () => {
    const entries = ['execute s7: SELECT 1 AS n', 'statement: DEALLOCATE s7']
    const log = entries.map((entry) => `2026-12-01 10:00:00.000 UTC [27] LOG:  ${entry}\n`).join('')
    const { code, stdout } = await runOn(log, ['replay', 'app.log', '--subject', url])
    expect(stdout).toContain('no PREPARE created')
    expect(code).toBe(0)
  })

  test("columns of a psql session that are named like DuckDB's keywords are compared", async () => {
    const script = [
      'CREATE TABLE tides (at timestamp, lambda integer)',
      "INSERT INTO tides (at, lambda) VALUES ('2026-05-01 08:00', 1)",
      'SELECT * FROM tides',
    ]
      .map((sql) => `bay=# ${sql};\n`)
      .join('')
    const { code, stdout } = await runOn(script, ['replay', 'tides.sql', '--subject', url])
    expect(stdout).toMatch(/0 findings after .*3 statements/s)
    expect(code).toBe(0)
  })

  test('a recorded array of texts, UUIDs, dates or bytes reaches both sides as that array', async () => {
    const params = [
      ['VARCHAR', ['a "b"\n', "it's", 'NULL', 'c\\d', '']],
      ['UUID', ['11000000-0000-0000-0000-000000000001']],
      ['DATE', ['2026-05-01']],
      ['BLOB', ['\\x00ff']],
    ] as const
    const lines = params.map(([type, items]) => {
      const text = `[NULL, ${items.map((item) => JSON.stringify(item)).join(', ')}]`
      const form = {
        delivery: 'extended',
        parameters: 'binary',
        params: [{ type: `${type}[]`, text }],
      }
      return JSON.stringify({ kind: 'sql', session: 'a', sql: 'SELECT unnest($1) AS v', ...form })
    })
    const { code, stdout } = await runOn(lines.join('\n'), ['replay', 'a.jsonl', '--subject', url])
    expect(stdout).toContain('4 statements (100% executed')
    expect(code).toBe(0)
  })

  if ('missing' in extensions) {
    process.stderr.write(`SKIPPED: a DuckLake test file; ${extensions.missing}\n`)
    test.skip(`a DuckLake test file: ${extensions.missing}`)
  } else
    test('a DuckLake test file runs with its catalog on the subject, and leaves other tables alone', async () => {
      await client.query('CREATE TABLE public.orders AS SELECT 1 AS n')
      const sides = ['--reference', 'ducklake', '--subject', `ducklake:${url}`]
      const flags = ['--extension-dir', extensions.folder, '--timeout', '5m']
      const { code, stdout } = await runOn(LAKE_TEST, ['replay', 'bay.test', ...sides, ...flags])
      expect(stdout).toContain('3 statements (100% executed')
      expect(code).toBe(0)
      const stray = `${LAKE_TEST}\n\nstatement maybe\nDELETE FROM meta.public.orders`
      expect((await runOn(stray, ['replay', 'bay.test', ...sides, ...flags])).stdout).toContain(
        '4 statements',
      )
      expect((await client.query('TABLE public.orders')).rows).toEqual([{ n: 1 }])
    })

  test('an exported script with COPY data runs in PostgreSQL', async () => {
    const { stdout } = await runOn(DUMP, ['export', 'kites.sql', '--format', 'sql'])
    const results = [await client.query({ text: stdout, rowMode: 'array' })].flat()
    expect(results.at(-1)?.rows).toEqual([["sailor's red", 'b c']])
  })
}
