import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { goldeneye, newPlace, start, until } from './cli.js'

/** Reads a setting that only the subject has, which always produces a mismatch. */
const SHOWS = "SELECT current_setting('debug_verify_vector')"
const ON_VECTORS = ['--subject', 'duckdb:perturbed=vectors', '--workers', '1']

test('an interrupted reduce prints the smallest case so far and keeps its journal', async () => {
  const place = newPlace()
  // Every view is needed, so the reduction is far from finished when the signal arrives.
  const views = Array.from({ length: 30 }, (_, n) => `CREATE VIEW v${n + 1} AS FROM v${n};`)
  const text = [`CREATE VIEW v0 AS ${SHOWS};`, ...views, 'FROM v30;'].join('\n')
  writeFileSync(join(place.folder, 'long.sql'), text)
  const journals = join(place.folder, 'reports', 'reductions')
  const answers = () =>
    existsSync(journals)
      ? readdirSync(journals).flatMap((file) =>
          readFileSync(join(journals, file), 'utf8').split('\n').slice(1, -1),
        )
      : []
  const running = start(place, ['reduce', 'long.sql', ...ON_VECTORS])
  await until(running, () => answers().length > 0 || undefined)
  running.kill('SIGINT')
  const first = await running.ended
  expect(first.code).toBe(130)
  expect(first.stdout).toContain(SHOWS)
  expect(first.stderr).toContain('not minimal, the reduction stopped early')
  expect(first.stderr).toContain(
    `to resume: npx --no-install goldeneye reduce long.sql ${ON_VECTORS.join(' ')}`,
  )
  const known = answers().length
  // test/unit/triage/reduce/speculation.test.ts checks that resuming from these results gives the same case.
  expect(known).toBeGreaterThan(0)
})

test('reduce names the previous finding id, and counts the statements of a batch', async () => {
  const place = newPlace()
  const header = '-- goldeneye case 1\n-- finding: GE-00c0ffee\n'
  const batch = `-- @batch\nBEGIN; ${SHOWS}; COMMIT\n-- @end\n;\n`
  writeFileSync(join(place.folder, 'a.case.sql'), header + batch)
  const { stderr } = await goldeneye(place, ['reduce', 'a.case.sql', ...ON_VECTORS])
  expect(stderr).toContain('1 → 1 step, 3 → 1 statement')
  expect(stderr).toContain('the input file has the id GE-00c0ffee')
})

test("another oracle's query in a case does not hide its finding from reduce", async () => {
  const place = newPlace()
  const text = `-- goldeneye case 1
-- finding: GE-00c0ffee   oracle: differential   kind: value
-- @batch
-- asked by the oracle pruned-reads: scan
SELECT 1 AS n, 1 AS n_by_scan
-- @end
;
${SHOWS};
`
  writeFileSync(join(place.folder, 'a.case.sql'), text)
  const { code, stdout } = await goldeneye(place, ['reduce', 'a.case.sql', ...ON_VECTORS])
  expect(stdout).toContain(SHOWS)
  expect(code).toBe(1)
})

const REJECTED_WRITE = `-- goldeneye case 1
-- finding: GE-00c0ffee   oracle: differential   kind: crash
CREATE MACRO depth() AS if(current_setting('debug_verify_vector') ILIKE 'none', 1, 100000);
CREATE TABLE t (k TINYINT);
INSERT INTO t VALUES (depth());
`
/** Overflows the subject's stack, because DuckDB parses nested JSON recursively. */
const CRASH = "SELECT json_structure(repeat('[', depth()) || repeat(']', depth()));"

test.each([
  ['selects a crash that follows a rejected write', CRASH, 'crash', 'the input file has the id'],
  ['says that the crash of a finding is gone', '', 'outcome', '(crash) did not reproduce'],
])('reduce %s', async (_, last, kind, note) => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.case.sql'), REJECTED_WRITE + last)
  const words = ['reduce', 'a.case.sql', ...ON_VECTORS, '--max-executions', '1']
  const { stdout, stderr } = await goldeneye(place, words)
  expect(stdout).toContain(`kind: ${kind}`)
  expect(stderr).toContain(note)
})

test('reduce replaces the history of a change feed before it removes statements', {
  tags: 'slow',
}, async () => {
  const place = newPlace()
  const batch = (op: string, id: number): string => `BEGIN; DELETE FROM changes;
    INSERT INTO changes VALUES ('${op}', ${id});
    MERGE INTO t USING changes s ON t.id = s.id WHEN MATCHED AND s.op = 'd' THEN DELETE
    WHEN NOT MATCHED THEN INSERT VALUES (s.id); COMMIT;`
  const text = [
    'CREATE TABLE t (id INTEGER); CREATE TABLE changes (op VARCHAR, id INTEGER);',
    ...Array.from({ length: 40 }, (_, id) => batch('c', id)),
    batch('d', 7),
  ]
  writeFileSync(join(place.folder, 'feed.sql'), text.join('\n'))
  const subject = ['--subject', 'lab:nodes=1,mutant=merge-deletes-nothing']
  const limits = ['--max-executions', '1', '--reduce-budget', '1h']
  const { code, stderr } = await goldeneye(place, ['reduce', 'feed.sql', ...subject, ...limits])
  expect(code).toBe(1)
  expect(stderr).toContain('207 → 8 statements')
  expect(stderr).toMatch(/effort {2}1 execution\b/)
})

test('the first run counts toward the budget, and its mismatch ends the case', async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), `SELECT 1; ${SHOWS}; SELECT 2;`)
  writeFileSync(join(place.folder, 'b.sql'), 'SELECT 1;')
  const limits = [...ON_VECTORS, '--reduce-budget', '1ms']
  const failing = await goldeneye(place, ['reduce', 'a.sql', ...limits])
  expect(failing.stderr).toContain('3 → 2 statements')
  expect(failing.stderr).toMatch(/to resume: .* --reduce-budget \d+s/)
  const agreeing = await goldeneye(place, ['reduce', 'b.sql', ...limits])
  expect(agreeing.code).toBe(3)
  expect(agreeing.stderr).toContain(
    '--reduce-budget is spent; both sides agree so far (1 of 10 runs)',
  )
  expect(agreeing.stderr).toMatch(/duration {2}\d/)
})

test('reduce does not blame a setting for an error that DuckDB has with its defaults', async () => {
  const place = newPlace()
  const text = `CREATE TABLE t (c INTEGER PRIMARY KEY); BEGIN; INSERT INTO t VALUES (0);
    DELETE FROM t USING (VALUES (0), (0));`
  writeFileSync(join(place.folder, 'a.sql'), text)
  const { stderr } = await goldeneye(place, ['reduce', 'a.sql', '--subject', 'lab:nodes=1'])
  expect(stderr).toContain('DuckDB itself has the same internal error')
  expect(stderr).toContain('use --subject duckdb --reference none')
  const alone = await goldeneye(place, [
    'reduce',
    'a.sql',
    '--subject',
    'duckdb',
    '--reference',
    'none',
  ])
  expect(alone.stdout).toContain('DELETE FROM')
  expect(alone.code).toBe(1)
})
