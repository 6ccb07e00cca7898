import { chmodSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { goldeneye, newPlace } from './cli.js'

/** Oracles that need no reference would report the bugs of DuckDB itself, which any seed may hit. */
const FUZZ =
  'run --mutate sql --seed 1 --oracle differential --oracle state --workers 1 --max-findings 1 --reduce-budget 0'
const LOANS =
  'CREATE TABLE loans (id integer PRIMARY KEY, branch integer NOT NULL, shelf integer NOT NULL, state text NOT NULL, days integer NOT NULL);'
const CODES = "CREATE TABLE codes (code text); INSERT INTO codes VALUES ('a_1'), ('');"

/** Runs a command on a folder `sql`, and returns its output without line breaks. */
async function expectExit(
  files: Readonly<Record<string, string>>,
  command: string,
  code: number,
): Promise<string> {
  const place = newPlace()
  // If the tests run as root, PostgreSQL runs as a different user.
  chmodSync(place.folder, 0o711)
  chmodSync(place.temporary, 0o1777)
  mkdirSync(join(place.folder, 'sql'))
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(place.folder, 'sql', `${name}.sql`), text)
  const ended = await goldeneye(place, command.split(' '))
  expect(ended.code, ended.stdout + ended.stderr).toBe(code)
  return ended.stdout.replace(/\s+/g, ' ')
}

test('reports the evidence of each file, and names one that never succeeds', async () => {
  const files = {
    schema: LOANS,
    good: "DELETE FROM loans WHERE id = ?;\nSELECT 'late', count(*) FROM loans WHERE id <> id;",
    typo: 'SELECT brunch FROM loans WHERE id = ?;',
  }
  // Each file gets several cases, because a mutation can make a statement fail or match nothing.
  const output = await expectExit(files, `${FUZZ} --cases 12 --subject duckdb`, 3)
  expect(output).toContain('sql/good.sql: 2 of 2 statements ran, 1 matched or changed rows')
  expect(output).toContain('no statement of sql/typo.sql succeeded (line 1: Binder Error')
  expect(output).not.toContain('not selected')
})

test('generated statements are no evidence for queries that match nothing', async () => {
  const files = { schema: LOANS, queries: 'SELECT max(days) FROM loans WHERE id <> id;' }
  expect(await expectExit(files, `${FUZZ} --cases 2 --subject duckdb`, 3)).toContain(
    'your statements match or change rows',
  )
})

test('PostgreSQL accepts the result of a history, and its rows and parameters', async () => {
  const schema = `CREATE TYPE mood AS ENUM ('low', 'high');
    CREATE TABLE Notes (Id serial PRIMARY KEY, "madeAt" timestamptz DEFAULT (now()), tags text[] DEFAULT '{}',
      level mood DEFAULT 'low'::mood, body bytea, title text DEFAULT trim(' a') CHECK (length(title) > 0), done boolean DEFAULT false);
    ALTER TABLE Notes ADD COLUMN score float8 DEFAULT 1::float8;
    CREATE TABLE codes (code char(3) NOT NULL);
    INSERT INTO Notes (body, tags) VALUES ('\\x00ff41', '{a,b}');`
  const queries =
    'SELECT id, body FROM notes WHERE (id = ANY ($1) AND level = $2) OR id = 1; SELECT * FROM codes;'
  await expectExit({ schema, queries }, `${FUZZ} --cases 1 --subject postgres`, 0)
})

test("sends an extension's settings to PostgreSQL", async () => {
  const script = `${CODES} SET duckdb.force_execution = true; RESET duckdb.force_execution;
    BEGIN; SET LOCAL duckdb.force_execution TO on; SELECT code FROM codes; COMMIT;`
  expect(await expectExit({ script }, 'replay sql --subject postgres', 0)).toContain(
    '8 statements (100% executed',
  )
})

test.each([
  ['replay sql --subject duckdb', 3],
  [`${FUZZ} --cases 1 --subject lab:nodes=1`, 3],
  [`${FUZZ} --cases 4 --subject lab:nodes=1,mutant=every-oid-text`, 1],
])('a rejected setting is named, and hides no bug: %s exits %i', async (command, code) => {
  const script = `SET duckdb.force_execution = true; ${CODES} SELECT count(*) FROM codes;`
  expect(await expectExit({ script }, command, code)).toContain('duckdb.force_execution')
})

test('a setting with a credential is named but not sent', async () => {
  const script = `SET app.api_token = 'hunter22'; ${CODES} SELECT code FROM codes;`
  const output = await expectExit({ script }, `${FUZZ} --cases 1 --subject duckdb`, 3)
  expect(output).toContain('app.api_token')
  expect(output).not.toContain('hunter22')
})
