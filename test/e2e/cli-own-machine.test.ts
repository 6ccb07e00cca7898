import { mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import { expect, test } from 'vitest'
import { DUCKDB_CACHE, installDuckDB } from '../install-duckdb.js'
import { goldeneye, newPlace } from './cli.js'

const TARGETS = ['lab', 'duckdb', 'duckdb@1.4.4', 'duckdb@1.1.3']

/** Creates user files: CSV data, a database, a symbolic link to it, and an exported database. */
async function userFiles(folder: string): Promise<void> {
  mkdirSync(folder)
  for (const name of 'abcdef') writeFileSync(join(folder, `${name}.csv`), 'i\n42\n')
  const instance = await DuckDBInstance.create(join(folder, 'books.db'))
  const connection = await instance.connect()
  await connection.run('CREATE TABLE t AS SELECT 42 AS i; CHECKPOINT')
  await connection.run(`EXPORT DATABASE '${folder}/export'`)
  connection.closeSync()
  instance.closeSync()
  symlinkSync(join(folder, 'books.db'), join(folder, 'link.db'))
}

function everythingIn(folder: string): readonly (readonly string[])[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()
  return names.map((name) => {
    const path = join(folder, name)
    return statSync(path).isFile() ? [name, readFileSync(path, 'base64')] : [name]
  })
}

/** Statements that would change a file in the folder if DuckDB were allowed to. */
const CHANGES = (folder: string) => `
  COPY (SELECT 1) TO ('${folder}/' || 'a.csv');
  SET VARIABLE target = '${folder}/b.csv';
  COPY (SELECT 1) TO (getvariable('target'));
  COPY (SELECT 1) TO "${folder}/c.csv";
  PREPARE p AS COPY (SELECT 1) TO $1;
  EXECUTE p('${folder}/d.csv');
  COPY (SELECT 1 AS a, 2 AS b) TO ('${folder}/' || 'parts') (FORMAT parquet, PARTITION_BY a);
  ATTACH '${folder}/books.db' AS books (READ_ONLY false);
  DROP TABLE books.t;
  ATTACH '${folder}/link.db' AS link (TYPE duckdb, READ_ONLY 'off');
  DROP TABLE link.t;
  ATTACH '${folder}/books.db' AS shelf (READ_ONLY);
  DROP TABLE shelf.t;
  PRAGMA import_database('${folder}/export');
  SET enable_profiling = 'json';
  SET /* a comment */ "profile_output" TO '${folder}/e.csv';
  PRAGMA profiling_output = '${folder}/e.csv';
  SELECT 1;
  PRAGMA disable_profiling;
  SET log_query_path = '${folder}/f.csv';
  CALL enable_logging(storage = 'file', storage_config = {'path': '${folder}/logs'});
  SET enable_external_access = true;
  COPY (SELECT 1) TO ('${folder}/' || 'a.csv');
  SELECT 2;`

test.for(TARGETS)("%s leaves the user's files unchanged", async (subject, { skip }) => {
  const [, version] = subject.split('@')
  if (version) await installDuckDB(version, skip)
  const place = newPlace()
  const folder = join(place.folder, 'mine')
  await userFiles(folder)
  const before = everythingIn(folder)
  const script = join(place.folder, 'changes.sql')
  writeFileSync(script, CHANGES(folder))
  const args = ['replay', script, '--subject', subject, '--reduce-budget', '1s']
  const { code, stdout, stderr } = await goldeneye(place, args, DUCKDB_CACHE)
  expect(everythingIn(folder)).toEqual(before)
  expect([0, 1, 3], stdout + stderr).toContain(code)
  expect(stdout).toContain('not executed: ')
})

test('both sides read files by relative and absolute paths', async () => {
  const place = newPlace()
  await userFiles(join(place.folder, 'mine'))
  const script = join(place.folder, 'reads.sql')
  const full = join(place.folder, 'mine')
  const reads = `
    SELECT * FROM 'mine/a.csv';
    SELECT count(*), min(filename) FROM read_csv('${full}/[a-c].csv', filename = true);
    SELECT filename, content FROM read_text('mine/**/b.csv');`
  const copies = `
    CREATE TABLE t (i INTEGER);
    COPY t FROM 'mine/a.csv' (HEADER);
    ATTACH '${full}/link.db' AS books (READ_ONLY);
    SELECT * FROM books.t JOIN t USING (i);`
  for (const [subject, sql, count] of [
    ['lab', reads, 3],
    ['duckdb', reads + copies, 7],
  ] as const) {
    writeFileSync(script, sql)
    const { stdout } = await goldeneye(place, ['replay', script, '--subject', subject])
    expect(stdout).toContain(`0 findings after 1 case, ${count} statements (100% executed on both)`)
  }
})
