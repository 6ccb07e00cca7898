import { expect, test } from 'vitest'
import { constraints } from '../../../oracles/integrity/constraints.js'
import { indexReads } from '../../../oracles/integrity/index-reads.js'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Plan } from '../../../src/core/plan.js'
import type { Target } from '../../../src/core/target.js'
import type { Oracle } from '../../../src/core/verdict.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { rewriteStatements } from '../../unit/runner/rewriting-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('integrity')

const parse = (text: string): Plan => parseCase(text, 'a.sql').plan

function run(plan: Plan, oracle: Oracle) {
  const sides = { reference: absentTarget, subject: duckdbs.honest, profile: duckdb }
  return tryPlan(plan, sides, [oracle], duckdbs.settings)
}

/** A subject that replaces `from` with `to` in each statement. */
function mutate(from: string | RegExp, to: string): Target {
  return rewriteStatements(
    duckdbs.honest,
    () =>
      ({ sql }) =>
        sql.replace(from, to),
  )
}

async function compare(plan: Plan, subject: Target, reference = duckdbs.reference) {
  const sides = { reference, subject, profile: duckdb }
  return (await tryPlan(plan, sides, [constraints], duckdbs.settings)).verdicts[0]?.verdict
}

const KEYED = 'CREATE TABLE t (a INTEGER UNIQUE, b INTEGER);'
const DUPLICATES = 'INSERT INTO t VALUES (1, 1), (1, 2);'

test.each([
  `${KEYED} ALTER TABLE t RENAME a TO "x y"; ${DUPLICATES}`,
  `${KEYED} ALTER TABLE t RENAME TO u; INSERT INTO u VALUES (1, 1), (1, 2);`,
  `${KEYED} BEGIN; DROP TABLE t; ROLLBACK; ${DUPLICATES}`,
  `${KEYED} ${DUPLICATES} BEGIN; DROP TABLE t; COMMIT;`,
  `${KEYED} ${DUPLICATES} CREATE OR REPLACE TABLE t (a INTEGER);`,
  `${KEYED}\n-- @close a\n-- @open a\n${DUPLICATES}`,
  `${KEYED} ${DUPLICATES} ATTACH ':memory:' AS d; USE d;`,
  `CREATE SCHEMA s; USE s; ${KEYED} ${DUPLICATES}`,
  `ATTACH '\${dir:f}/a.db' AS d; USE d; ${KEYED} USE memory; DETACH d;
    ATTACH '\${dir:f}/a.db' AS d; USE d; ${DUPLICATES} USE memory; DETACH d;`,
  `CREATE TABLE t (a INTEGER, b INTEGER); CREATE UNIQUE INDEX IF NOT EXISTS i ON t ((a + 1)); ${DUPLICATES}`,
  `CREATE TABLE t (a INTEGER UNIQUE, b INTEGER CHECK (random() < 2)); ${DUPLICATES}`,
  `CREATE TABLE t (a TEXT COLLATE nocase UNIQUE, b INTEGER); INSERT INTO t VALUES ('a', 1), ('A', 1); ${DUPLICATES}`,
])('keeps checking a key in: %s', async (sql) => {
  const plan = parse(`-- goldeneye case 1\n${sql}`)
  expect(await compare(plan, duckdbs.honest)).toMatchObject({ kind: 'agree' })
  expect(await compare(plan, mutate('UNIQUE', ''))).toMatchObject({ facts: { variant: 'unique' } })
})

test('checks a foreign key to the same table', async () => {
  const plan = parse(
    'CREATE TABLE t (a INT UNIQUE, b INT REFERENCES t (a)); INSERT INTO t VALUES (1, 2);',
  )
  expect(await compare(plan, duckdbs.honest)).toMatchObject({ kind: 'agree' })
  expect(await compare(plan, mutate('REFERENCES t (a)', ''))).toMatchObject({
    facts: { variant: 'foreign-key' },
  })
})

test('is inconclusive if it cannot read the catalog or one of the tables', async () => {
  const plan = parse(`${KEYED} CREATE TABLE u (a INTEGER NOT NULL);`)
  const blind = mutate(/duckdb_tables|pg_constraint/, 'nope')
  expect(await compare(plan, blind)).toMatchObject({ kind: 'agree' })
  expect(await compare(plan, blind, absentTarget)).toMatchObject({ kind: 'inconclusive' })
  expect(await compare(plan, mutate('GROUP BY a', 'GROUP BY nope'))).toMatchObject({
    kind: 'inconclusive',
    isPartial: true,
  })
})

test('holds the subject only to the constraints that it accepted', async () => {
  const add = 'ALTER TABLE t ADD PRIMARY KEY (a)'
  const plan = parse(`CREATE TABLE t (a INTEGER, b INTEGER); ${add}; ${DUPLICATES}`)
  expect(await compare(plan, mutate(add, 'SELECT nope'))).toMatchObject({ kind: 'inconclusive' })
  expect(await compare(plan, mutate(add, 'SELECT 1'))).toMatchObject({ kind: 'mismatch' })
})

test.each([
  [' PRIMARY KEY', 'unique'],
  [' DEFAULT 1 NOT NULL', 'not-null'],
  [', CONSTRAINT k UNIQUE (a, b)', 'unique'],
  [' CHECK (a + b < 3)', 'check'],
  [' REFERENCES p (k)', 'foreign-key'],
  [', FOREIGN KEY (b) REFERENCES p (k)', 'foreign-key'],
])('finds a server that accepts and ignores%s', async (clause, variant) => {
  const withClause = (text: string) =>
    parse(`CREATE TABLE p (k INTEGER PRIMARY KEY); CREATE TABLE t (a INTEGER, b INTEGER${text});
INSERT INTO t VALUES (1, 2), (1, 2), (3, NULL);`)
  const plan = withClause(clause)
  expect((await run(plan, constraints)).verdicts).toMatchObject([{ verdict: { kind: 'agree' } }])
  const subject = mutate(`b INTEGER${clause}`, 'b INTEGER')
  expect(await compare(plan, subject)).toMatchObject({
    code: 'constraint-violated',
    facts: { variant },
    summary: `committed rows violate a ${variant} constraint`,
  })
})

test('claims no violation if the subject only evaluates the query wrongly', async () => {
  const plan = parse(`${KEYED} INSERT INTO t VALUES (1, 1), (2, 1);`)
  expect(await compare(plan, mutate('HAVING count(*) > 1', ''))).toMatchObject({
    facts: { variant: 'unique', isQueryOnly: true },
    summary: 'a query for unique violations returns a row, but a plain read shows none',
  })
})

test.each([
  'INSERT INTO t VALUES (NULL); ALTER TABLE t ADD PRIMARY KEY (a);',
  'BEGIN; ALTER TABLE t ALTER a SET NOT NULL; ROLLBACK;',
  "BEGIN; ALTER TABLE t ALTER a SET NOT NULL; SELECT 'x'::INTEGER; COMMIT;",
  'ALTER TABLE t ALTER a SET NOT NULL; ALTER TABLE T ALTER COLUMN "a" DROP NOT NULL;',
  'CREATE UNIQUE INDEX i ON t (a); DROP INDEX i;',
  'ALTER TABLE t ADD PRIMARY KEY (a); CREATE OR REPLACE TABLE t (a INTEGER);',
  'CREATE TABLE IF NOT EXISTS t (a INTEGER PRIMARY KEY);',
])('ignores a constraint that is not in force: %s', async (ddl) => {
  const trial = await run(
    parse(`CREATE TABLE t (a INTEGER); ${ddl} INSERT INTO t VALUES (1), (1), (NULL);`),
    constraints,
  )
  expect(trial.evidence.subject.records.at(-1)?.outcomes).toMatchObject([{ kind: 'done' }])
  expect(findFirstMismatch(trial)).toBeUndefined()
})

test('finds the primary key that DuckDB 1.5 adds over an uncommitted NULL', async () => {
  const plan = parse(
    'CREATE TABLE t (a INTEGER); BEGIN; INSERT INTO t VALUES (1), (NULL); ALTER TABLE t ADD PRIMARY KEY (a); COMMIT;',
  )
  const [shown] = constraints.askInPlan?.((await run(plan, constraints)).evidence) ?? []
  expect(shown && findFirstMismatch(await run(shown, constraints))?.mismatch).toMatchObject({
    code: 'constraint-violated',
    stepIndex: 5,
  })
})

test.each([
  ['INTEGER', '7'],
  ['VARCHAR', "'abc'"],
  ['DATE', "'2024-02-01'"],
])('looks up stored values in a healthy %s index', async (type, value) => {
  const trial = await run(
    parse(`CREATE TABLE t (a ${type}); CREATE INDEX i ON t (a); INSERT INTO t VALUES (${value});`),
    indexReads,
  )
  expect(trial.evidence.subject.checks?.[0]?.check.statement.sql).toContain(value)
  expect(trial.verdicts).toMatchObject([{ verdict: { kind: 'agree' } }])
})

test('finds the index entries that DuckDB 1.5 loses after WAL replay', async () => {
  const attach = `ATTACH '\${dir:files}/lost.db' AS \${db:d};`
  const reopen = `DETACH \${db:d}; ${attach}`
  const plan = parse(`-- goldeneye case 1
${attach} CREATE TABLE \${db:d}.main.t AS SELECT i::INTEGER AS a, 1 AS b FROM range(60) r(i);
CREATE INDEX i ON \${db:d}.main.t (a); CHECKPOINT \${db:d};
PRAGMA disable_checkpoint_on_shutdown; INSERT INTO \${db:d}.main.t VALUES (500, 2); ${reopen}
PRAGMA enable_checkpoint_on_shutdown; ${reopen}`)
  expect(findFirstMismatch(await run(plan, indexReads))?.mismatch.code).toBe(
    'index-differs-from-scan',
  )
})
