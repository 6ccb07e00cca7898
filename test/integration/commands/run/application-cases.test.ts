import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { loadRunCorpus } from '../../../../src/commands/run/corpus/load-sources.js'
import type { LoadedSource } from '../../../../src/commands/run/corpus/loaded-source.js'
import { drawBaseCase } from '../../../../src/generate/corpus/base-case.js'
import { getSql, type Steps, toStep } from '../../../../src/generate/corpus/steps.js'
import { diceOf } from '../../../../src/generate/dice.js'
import { withPrivateDatabase } from '../../../../src/targets/duckdb/private-database.js'

/** Loads some files, and returns the last one. */
async function load(files: Readonly<Record<string, string>>): Promise<LoadedSource> {
  const folder = mkdtempSync(join(tmpdir(), 'application-'))
  try {
    for (const [name, text] of Object.entries(files))
      writeFileSync(join(folder, `${name}.sql`), text)
    const corpus = await loadRunCorpus({ mutate: [folder] }, 1n)
    return corpus?.sources.find(({ name }) =>
      name.endsWith(`${Object.keys(files).at(-1)}.sql`),
    ) as LoadedSource
  } finally {
    rmSync(folder, { recursive: true })
  }
}

function draw(source: LoadedSource, seed: number): Steps {
  const context = { supports: (name: string) => name !== 'ducklake-client', maxSteps: 80 }
  return drawBaseCase(source, { context, dice: diceOf(seed), isScratch: false }).steps
}

const listSeeds = (count: number) => Array.from({ length: count }, (_, seed) => seed)

const CLINIC = `
  CREATE TYPE urgency AS ENUM ('low', 'high');
  CREATE TABLE wards (site int, code int, name text NOT NULL UNIQUE, PRIMARY KEY (site, code));
  CREATE TABLE staff (id serial PRIMARY KEY, boss int REFERENCES staff ON DELETE SET NULL,
    mail text NOT NULL CHECK (mail LIKE '%@%'), skills text[], profile json, active boolean NOT NULL);
  CREATE TABLE visits (id bigserial PRIMARY KEY, site int NOT NULL, ward int NOT NULL,
    doctor int NOT NULL REFERENCES staff ON DELETE CASCADE, level urgency, fee numeric(6, 2),
    began date NOT NULL, ended date NOT NULL, due timestamptz, CHECK (began < ended),
    FOREIGN KEY (site, ward) REFERENCES wards ON UPDATE CASCADE);
  CREATE VIEW urgent AS SELECT id AS visit, fee FROM visits WHERE level = 'high';`

const STATEMENTS = [
  "SELECT 1 FROM visits v, wards w, staff s WHERE v.site = w.site AND ward = code AND doctor = s.id AND name = 'east' AND mail LIKE '%@example.org'",
  "SELECT 1 FROM staff a JOIN staff b ON a.boss = b.id WHERE b.mail = 'chief@x' AND NOT a.active",
  "SELECT 1 FROM visits WHERE began >= DATE '1994-01-01' + INTERVAL '3' MONTH AND began < '1994-04-05' AND fee BETWEEN 0.06 - 0.01 AND 0.07",
  'SELECT 1 FROM visits WHERE extract(year FROM began) = 1987 AND due > now()',
  "SELECT 1 FROM staff WHERE (profile ->> 'role') = 'nurse' AND 'x-ray' = ANY (skills)",
  'SELECT 1 FROM urgent WHERE visit = :visit AND fee > 900 LIMIT :count OFFSET :skip',
  'SELECT 1 FROM visits WHERE id = ANY ($1) AND level = $2 AND began BETWEEN $3 AND $4',
  "WITH paid AS (SELECT doctor, sum(fee) total FROM visits GROUP BY 1) SELECT 1 FROM staff WHERE id IN (SELECT doctor FROM paid WHERE total > 300) AND lower(mail) LIKE '%' || ? || '%'",
  'SELECT 1 FROM wards w WHERE EXISTS (FROM visits v WHERE v.site = w.site AND fee = 77) QUALIFY row_number() OVER () = 1',
  'SELECT doctor FROM visits WHERE fee = 12 GROUP BY doctor HAVING count(*) > 5',
  'WITH RECURSIVE up AS (SELECT boss FROM staff WHERE id = $1 UNION ALL SELECT s.boss FROM staff s, up WHERE s.id = up.boss) FROM up',
  "SELECT 1 FROM visits WHERE $1 <> '' AND began = $1::date",
  'INSERT INTO visits (site, ward, doctor, level, began, ended) VALUES ($1, $2, $3, $4, $5, $6)',
  'UPDATE visits SET fee = fee + $2, doctor = coalesce($3, doctor) WHERE id = $1',
  'DELETE FROM visits USING staff s WHERE doctor = s.id AND s.mail = $1',
]

/** A search ends at its first match, and most draws match. */
const DRAWS_MAX = 30

test('each kind of statement gets rows and parameters that it matches', async () => {
  const source = await load({ schema: CLINIC, queries: STATEMENTS.join(';\n') })
  const problems = new Map<string | undefined, unknown>(STATEMENTS.map((sql) => [sql, 'not drawn']))
  await withPrivateDatabase('guarded', async (run) => {
    for (const [at, own] of source.plan.steps.entries())
      for (let seed = 0; seed < DRAWS_MAX && problems.has(STATEMENTS[at]); seed += 1) {
        const steps = draw({ ...source, plan: { ...source.plan, steps: [own] } }, seed)
        const end = steps.findIndex(
          (step) => step.kind === 'statement' && step.statement.sourceIndex === at,
        )
        await run(toStep(own.session, 'BEGIN'))
        for (const step of steps.slice(0, end))
          expect(await run(step), getSql(step)).toMatchObject({ kind: 'done' })
        const outcome = await run(steps[end] ?? own)
        await run(toStep(own.session, 'ROLLBACK'))
        problems.set(STATEMENTS[at], outcome)
        if (
          outcome?.kind === 'rows' ? outcome.rows[0] : outcome?.kind === 'done' && outcome.affected
        )
          problems.delete(STATEMENTS[at])
      }
  })
  expect([...problems]).toEqual([])
})

test('some rows miss just one condition, by one step', async () => {
  const source = await load({
    all: "CREATE TABLE t (state text NOT NULL, y int NOT NULL); FROM t WHERE state = 'late' AND y = 2024;",
  })
  const text = listSeeds(100)
    .map((seed) => draw(source, seed).map(getSql))
    .join()
  for (const row of ["('late', 2024)", "('late', 2023)", "('late', 2025)", "('lat', 2024)"])
    expect(text).toContain(row)
})

test('a case starts from the result of a history, with its rows and the keys of another file', async () => {
  const source = await load({
    history: `CREATE TABLE pets (id int PRIMARY KEY, owner int, old int);
      CREATE TABLE people (id serial PRIMARY KEY, name text); INSERT INTO people (name) VALUES ('ann');
      CREATE TABLE unused (n int); CREATE TABLE gone (n int); DROP TABLE gone;
      ALTER TABLE pets DROP COLUMN old; ALTER TABLE pets ADD COLUMN weight float8;
      CREATE INDEX by_weight ON pets (weight); UPDATE people SET name = 'anne';`,
    keys: 'ALTER TABLE pets ADD FOREIGN KEY (owner) REFERENCES people (id) ON DELETE CASCADE;',
    queries: 'SELECT * FROM pets;',
  })
  expect(source.notes).toEqual([])
  for (const seed of listSeeds(20))
    expect(draw(source, seed).slice(0, 5).map(getSql)).toEqual([
      expect.stringMatching(/^CREATE SEQUENCE people_id_seq .* START 2/),
      expect.stringMatching(/^CREATE TABLE people/),
      expect.stringMatching(
        /^CREATE TABLE "pets" .*INTEGER, weight FLOAT8, FOREIGN KEY \("owner"\) REFERENCES "people" \("id"\)\)$/,
      ),
      'CREATE INDEX by_weight ON pets (weight)',
      `INSERT INTO "people" ("id", "name") VALUES (1, 'anne')`,
    ])
})

test('says which keys are lost, and when a history must be repeated', async () => {
  const { notes } = await load({
    schema: `CREATE TABLE a (id int PRIMARY KEY, b int); CREATE TABLE b (id int PRIMARY KEY, a int REFERENCES a ON DELETE CASCADE);
      ALTER TABLE a ADD FOREIGN KEY (b) REFERENCES b;`,
  })
  expect(notes).toEqual(['DuckDB cannot enforce 1 of the foreign keys'])
  const renamed = await load({
    schema: 'CREATE TABLE t (n int); CREATE VIEW v AS FROM t; ALTER VIEW v RENAME TO w;',
  })
  expect(renamed.notes).toEqual([expect.stringContaining('repeats the whole schema')])
  for (const seed of listSeeds(20))
    expect(draw(renamed, seed).map(getSql)).toContain('ALTER VIEW v RENAME TO w')
})

test('a case of a large schema consists mostly of writes and queries', async () => {
  const tables = Array.from(
    { length: 100 },
    (_, n) => `CREATE TABLE t${n} (id int PRIMARY KEY, v int); CREATE INDEX i${n} ON t${n} (v);`,
  )
  const source = await load({ schema: tables.join('\n') })
  for (const seed of listSeeds(20)) {
    const all = draw(source, seed).map(getSql)
    expect(all.filter((sql) => sql.startsWith('CREATE')).length).toBeLessThanOrEqual(6)
    expect(all.length).toBeGreaterThan(16)
  }
})

test('a sequence does not repeat the keys of dumped rows', async () => {
  const dump =
    "CREATE SEQUENCE s; CREATE TABLE t (id int PRIMARY KEY DEFAULT nextval('s')); INSERT INTO t VALUES (1);"
  const source = await load({ dump })
  for (const seed of listSeeds(20))
    expect(draw(source, seed).map(getSql)).toContain('CREATE SEQUENCE s START 20000')
})
