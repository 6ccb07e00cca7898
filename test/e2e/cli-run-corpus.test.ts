import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { loadRunCorpus } from '../../src/commands/run/corpus/load-sources.js'
import type { Step } from '../../src/core/plan.js'
import { hasKind } from '../../src/generate/corpus/steps.js'
import { planOfCase } from '../../src/generate/sample.js'
import { readEvents } from '../../src/report/read-events.js'
import { readRun } from '../../src/report/render.js'
import { mayChangeRows } from '../../src/sql/statement-classes.js'
import { corpusWorkload } from '../../workloads/corpus/corpus.js'
import { type Ended, eventsOf, goldeneye, newPlace, type Place, runFolder } from './cli.js'
import { expectHealthyRun } from './generated-runs.js'

const SCRIPT =
  "CREATE TABLE t (n INT, s TEXT); INSERT INTO t VALUES (1, 'a'), (2, 'b'); SELECT * FROM t;"
/** Oracles that need no reference would report the bugs of DuckDB itself, which any seed may hit. */
const RUN = 'run --mutate sql --subject duckdb --seed 1 --oracle differential --oracle state'

function createProject(files: Readonly<Record<string, string>>): Place {
  const place = newPlace()
  mkdirSync(join(place.folder, 'sql'))
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(place.folder, 'sql', name), text)
  return place
}

/** The kind of each group of findings, and of each mismatch that was left without triage. */
function listMismatchKinds(place: Place): readonly string[] {
  const { findings, open, unfollowed } = readRun(runFolder(place) ?? '')
  const groups = findings.filter(({ cause }) => cause === undefined)
  return [...groups, ...open, ...unfollowed].map(({ mismatch }) => mismatch.mismatch)
}

async function expectExit(place: Place, command: string, code: number): Promise<Ended> {
  const ended = await goldeneye(place, command.split(' '))
  expect(ended.code, ended.stdout + ended.stderr).toBe(code)
  return ended
}

const expectHealthy = (place: Place, command: string) => expectHealthyRun(place, command.split(' '))

test('mutations roll back a write, which the file never does, so replay cannot find such a bug', {
  tags: 'slow',
}, async () => {
  const place = createProject({ 'a.sql': SCRIPT })
  await expectExit(place, 'replay sql --subject lab:nodes=1,mutant=rollback-ignored', 3)
  const corpus = (await loadRunCorpus({ mutate: [join(place.folder, 'sql')] }, 1n))?.sources
  const context = { supports: (name: string) => name !== 'ducklake-client', maxSteps: 80, corpus }
  const rollsBackWrite = (index: number) =>
    planOfCase(corpusWorkload, context, { seed: 1n, index }).steps.some(
      (step, at, steps) =>
        hasKind(step, /^ROLLBACK$/) && hasKind(steps[at - 1] as Step, mayChangeRows),
    )
  expect(Array.from({ length: 1_000 }, (_, index) => index).some(rollsBackWrite)).toBe(true)
})

test('a finding names its source, and can be replayed', async () => {
  // Mutations keep the arguments of range(), so every case shows the mutant.
  const place = createProject({
    'a.sql': 'SELECT a, b FROM range(2) AS x(a), range(2) AS y(b) GROUP BY ROLLUP (a, b);',
  })
  const subject = '--subject lab:nodes=1,mutant=rollup-as-cube --reduce-budget 0'
  const { stdout } = await expectExit(place, `run --mutate sql ${subject} --seed 1 --cases 1`, 1)
  expect(stdout).toMatch(/corpus #\d+ \(from sql\/a\.sql\)/)
  const { id, case: text } = eventsOf(place).find(({ type }) => type === 'finding-closed') ?? {
    type: '',
  }
  expect(text).toContain('source=sql/a.sql')
  await expectExit(place, `replay ${id} ${subject}`, 1)
})

test('a resumed run and shards have the same cases, even if they save into the corpus', {
  tags: 'slow',
}, async () => {
  const place = createProject({ 'a.sql': SCRIPT, 'notes.bin': 'x' })
  const listCases = (log: string): readonly string[] =>
    readEvents(log)
      .flatMap((one) =>
        one.type === 'case-finished' ? JSON.stringify([one.index, one.hashes]) : [],
      )
      .sort()
  const { stdout } = await expectHealthy(place, `${RUN} --cases 4 --save-corpus sql/found`)
  expect(stdout).toContain('sql/notes.bin')
  const saved = readdirSync(join(place.folder, 'sql/found'))
  expect(saved).not.toEqual([])
  const log = join(runFolder(place) ?? '', 'events.ndjson')
  const cases = listCases(log)
  const lines = readFileSync(log, 'utf8').split('\n')
  const killed = `${lines.slice(0, lines.findIndex((line) => line.includes('"case-finished"')) + 1).join('\n')}\n`
  writeFileSync(log, killed)
  await expectHealthy(place, 'run --resume')
  expect(listCases(log)).toEqual(cases)
  for (const part of [1, 2])
    await expectHealthy(place, `${RUN} --cases 4 --shard ${part}/2 --out shards`)
  await expectExit(place, 'report merge shards --out merged', 0)
  expect(listCases(join(place.folder, 'merged/latest/events.ndjson'))).toEqual(cases)
  await expectExit(place, 'corpus minimize kept --merge sql/found', 0)
  await expectExit(place, 'corpus check kept --subject duckdb --out checked', 0)

  writeFileSync(log, killed)
  writeFileSync(join(place.folder, 'sql/b.sql'), 'SELECT 1;')
  expect((await expectExit(place, 'run --resume', 2)).stderr).toContain('the corpus has changed')
})

test('the lab rejects EXPORT as unsupported in the extended protocol too', async () => {
  const place = createProject({
    'a.case.sql': `${SCRIPT}\n-- @delivery extended\nEXPORT DATABASE 'copy';`,
  })
  const { stdout } = await expectExit(place, 'replay sql --subject lab:nodes=1', 0)
  expect(stdout).toContain('cannot replicate')
})

test.each([
  ['lab:nodes=1', 3, 'sent to only one side'],
  ['lab:nodes=1,mutant=empty-text-as-null', 1, 'an empty string arrives as NULL'],
])(
  'a missing file that aborts only the transaction on %s exits %i',
  async (subject, code, says) => {
    const sql = `${SCRIPT} SELECT ''; BEGIN; DELETE FROM t; FROM ddb; SELECT 1; COMMIT; FROM t;`
    const command = `replay sql --subject ${subject} --reduce-budget 0`
    const place = createProject({ 'a.case.sql': sql })
    const { stdout } = await expectExit(place, command, code)
    expect(stdout).toContain(says)
    expect(listMismatchKinds(place)).not.toContain('status')
  },
)

test.each([
  ['duckdb', 0],
  ['lab:nodes=1,mutant=empty-text-as-null', 1],
])(
  'a query with side effects runs once on each side, and is compared: %s',
  async (subject, code) => {
    const sql =
      "CREATE SEQUENCE s; SELECT '', nextval('s') FROM range(3) ORDER BY 1 LIMIT 2; SELECT nextval('s');"
    await expectExit(
      createProject({ 'a.sql': sql }),
      `replay sql --subject ${subject} --reduce-budget 0`,
      code,
    )
  },
)

test("mutated statements cannot write the user's files", async () => {
  const place = createProject({})
  const file = join(place.folder, 'mine.csv')
  writeFileSync(file, 'mine')
  writeFileSync(join(place.folder, 'sql/a.sql'), `${SCRIPT} COPY t TO '${file}';`)
  await expectHealthy(place, `${RUN} --cases 4`)
  expect(readFileSync(file, 'utf8')).toBe('mine')
})

test.each([
  [{}, 2, 'contains no cases'],
  [{ 'a.test': 'mode skip\n\nstatement ok\nSELECT 1\n' }, 2, 'no statement to mutate'],
  [{ 'a.test': 'require spatial\n\nstatement ok\nSELECT 1\n' }, 3, 'needs the extension spatial'],
  [{ 'a.sql': 'UPDATE missing SET n = 1;' }, 3, 'inconclusive'],
  [{ 'a.sql': SCRIPT, 'b.case.sql': '-- goldeneye case 9\nSELECT 1;' }, 3, 'sql/b.case.sql:1'],
])('the corpus %j exits %i', async (files, code, says) => {
  const { stdout, stderr } = await expectExit(createProject(files), `${RUN} --cases 3`, code)
  expect(stdout + stderr).toContain(says)
})

test.each([
  ['run corpus', 'needs --mutate'],
  ['run --save-corpus found', 'needs --mutate'],
  [`${RUN} --unprotected memory`, '--unprotected'],
  [`${RUN} --save-corpus sql/a.sql`, '--save-corpus'],
])('%s is a usage error', async (command, says) => {
  expect((await expectExit(createProject({ 'a.sql': SCRIPT }), command, 2)).stderr).toContain(says)
})

test('a file of queries borrows a realistic schema', { tags: 'slow' }, async () => {
  const corpus = await loadRunCorpus({ mutate: [join(import.meta.dirname, 'shop-corpus')] }, 1n)
  const [borrowed, own] = corpus?.sources.map((source) => source.schema) ?? []
  expect(borrowed).toBe(own)
  expect(own?.tables).toHaveLength(5)
})

test.each([
  ['lab:nodes=1', []],
  ['lab:nodes=1,mutant=empty-text-as-null', ['value']],
])(
  'a checkpoint that only the reference blocks gives these mismatches on %s: %j',
  async (subject, kinds) => {
    // The lab cannot replicate a write that reads a file, so its transaction writes nothing.
    const sql = `-- @session a
ATTACH '\${dir:files}/store.duckdb' AS \${db:store};
CREATE TABLE \${db:store}.t AS FROM read_csv('sql/rows.csv');
BEGIN;
DROP TABLE \${db:store}.t;
-- @session b
CHECKPOINT \${db:store};
SELECT '';`
    const place = createProject({ 'a.case.sql': sql, 'rows.csv': 'n\n1\n' })
    const { stdout } = await goldeneye(
      place,
      `replay sql/a.case.sql --subject ${subject} --reduce-budget 0`.split(' '),
    )
    expect(listMismatchKinds(place), stdout).toEqual(kinds)
  },
)

test('an unusable --save-corpus is rejected before a run starts', async () => {
  const place = createProject({ 'a.sql': SCRIPT })
  await expectExit(place, `${RUN} --save-corpus sql/a.sql/found`, 2)
  expect(readdirSync(place.folder)).not.toContain('reports')
})

test('names the tables that a file uses but nothing creates', async () => {
  const place = createProject({
    'schema.sql': 'CREATE TABLE old (n INT); ALTER TABLE old RENAME TO t; CREATE VIEW v AS FROM t;',
    'complete.sql': `DROP TABLE IF EXISTS gone; WITH c AS (FROM V) FROM c, t, range(2);
      SELECT extract(year FROM d) FROM (SELECT DATE '2000-01-01' AS d);
      FROM information_schema.tables LIMIT 0; FROM pg_class LIMIT 0;`,
    'incomplete.sql': 'FROM t, pg_class, orders; DELETE FROM items;',
  })
  const corpus = await loadRunCorpus({ mutate: [join(place.folder, 'sql')] }, 1n)
  const note = 'no CREATE statement for orders, items runs before this file'
  expect(corpus?.sources.flatMap(({ notes }) => notes)).toEqual([expect.stringContaining(note)])
  const { stdout } = await expectExit(place, `${RUN} --cases 3`, 3)
  expect(stdout).toContain('no statement of sql/incomplete.sql succeeded')
  expect(stdout).toContain(`sql/incomplete.sql: ${note}`)
})

test.each([
  'WITH t AS (SELECT 1) SELECT * FROM t, orders',
  'PIVOT orders ON id IN (1, 2) USING count(*)',
  'SUMMARIZE orders',
  'DROP TABLE orders',
  'CREATE TABLE rebuilt AS FROM orders; DROP TABLE orders; ALTER TABLE rebuilt RENAME TO orders',
  'CREATE TABLE summary AS SELECT * FROM orders',
])('a file gets its schema without a warning: %s', async (sql) => {
  const place = createProject({ 'a.sql': `${sql};`, 'schema.sql': 'CREATE TABLE orders (id INT);' })
  const corpus = await loadRunCorpus({ mutate: [join(place.folder, 'sql')] }, 1n)
  const expected = { notes: [], schema: { tables: [{ bareName: 'orders' }] } }
  expect(corpus?.sources).toMatchObject([expected, expected])
})
