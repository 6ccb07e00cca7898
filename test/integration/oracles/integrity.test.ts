import { expect, test } from 'vitest'
import { constraints } from '../../../oracles/integrity/constraints.js'
import { indexReads } from '../../../oracles/integrity/index-reads.js'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Plan } from '../../../src/model/plan.js'
import type { Oracle } from '../../../src/model/verdict.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { findFirstMismatch, tryPlan } from '../../../src/trial/trial.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('integrity')

const parse = (text: string): Plan => parseCase(text, 'a.sql').plan

function run(plan: Plan, oracle: Oracle) {
  const sides = { reference: absentTarget, subject: duckdbs.honest, profile: duckdb }
  return tryPlan(plan, sides, [oracle], duckdbs.settings)
}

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
  const checks = () => constraints.checks?.(plan, 0, true) ?? []
  const { evidence } = await run(withClause(''), { ...constraints, checks })
  expect(constraints.judge({ ...evidence, plan }, duckdb)).toMatchObject({
    code: 'constraint-violated',
    facts: { variant },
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
