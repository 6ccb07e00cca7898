import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { statementsOf } from '../../../src/core/plan.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import type { Sides } from '../../../src/execute/both-sides/trial-settings.js'
import { runFile } from '../../../src/runner/cases/run-file.js'
import { countParts } from '../../../src/runner/events/case-events.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import type { Investigation } from '../../../src/triage/confirm/investigation.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { triageCase } from '../../../src/triage/whole-case.js'
import {
  type Lie,
  lyingTarget,
  mistakenTarget,
  together,
  wrongCells,
} from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { FROM, Recorded } from '../../unit/triage/recorded.js'

const duckdbs = twoDuckDBs('whole', 1)
const oracles = [differential, state]

const investigation: Investigation = {
  settings: duckdbs.settings,
  oracles,
  confirm: 1,
  reduceBudgetMs: 0,
  nowMs: () => 0,
  signal: new AbortController().signal,
  perturbed: async () => [],
}

const refuses =
  (pattern: RegExp, sqlstate = '42601'): Lie =>
  (sql) =>
    pattern.test(sql)
      ? { kind: 'error', errorClass: 'parser', sqlstate, message: 'this is not supported' }
      : undefined

const sidesWith = (lie: Lie): Sides => {
  const { reference, honest } = duckdbs
  return { reference, subject: lyingTarget(honest, lie), profile: duckdb }
}

/** Returns the findings of a case on a subject with these bugs, each as its kind and statement. */
const findingsOf = (text: string, lie: Lie) => findingsOn(text, sidesWith(lie))

async function findingsOn(text: string, sides: Sides) {
  const { plan } = parseCase(text, 'a.sql')
  const asRun = await tryPlan(plan, sides, oracles, investigation.settings)
  const record = new Recorded()
  const options = { ...investigation, known: new KnownDifferences([]) }
  const { trial, whole } = await triageCase(asRun, FROM, { sides: { ...sides }, options, record })
  return {
    trial,
    executed: countParts(whole).executedOnBoth,
    doubts: record.doubts,
    shown: record.findings.map(({ mismatch, trial: { evidence } }) => {
      const step = statementsOf(evidence.plan)[mismatch.stepIndex ?? -1]
      return [mismatch.mismatch, step?.sql]
    }),
  }
}

const wrongInteger = wrongCells('INTEGER', (cell) => `${cell}0`)
const wrongText = wrongCells('VARCHAR', () => 'wrong')

test('every independent difference in a case is a finding, and its consequences are not', async () => {
  const text = `
CREATE TABLE t (i INTEGER);
CREATE VIEW v AS SELECT * FROM t;
INSERT INTO t VALUES (1);
SELECT i FROM t;
SELECT 'x' AS s;
SELECT 7::INTEGER AS n;`
  const { reference, honest } = duckdbs
  const withoutView = mistakenTarget(honest, (sql) => sql.replace(/^CREATE VIEW.*/, 'SELECT 1'))
  const subject = lyingTarget(
    withoutView,
    together(refuses(/^CREATE VIEW/), wrongInteger, wrongText),
  )
  const { shown } = await findingsOn(text, { reference, subject, profile: duckdb })
  expect(shown).toEqual([
    ['outcome', 'CREATE VIEW v AS SELECT * FROM t'],
    ['value', 'SELECT i FROM t'],
    ['value', "SELECT 'x' AS s"],
    ['value', 'SELECT 7::INTEGER AS n'],
  ])
})

test('an ignored ROLLBACK is found, and so is another bug after it', async () => {
  const text = `
CREATE TABLE t (i INTEGER);
INSERT INTO t VALUES (1), (2);
BEGIN;
DELETE FROM t WHERE i = 1;
ROLLBACK;
SELECT i FROM t;
SELECT count(*) FROM t;
BEGIN;
UPDATE t SET i = 7;
ROLLBACK;
SELECT max(i) FROM t;
SELECT 'x' AS s;`
  const { reference, honest } = duckdbs
  const committing = mistakenTarget(honest, (sql) => (sql === 'ROLLBACK' ? 'COMMIT' : sql))
  const silent: Lie = (sql, done) => (sql === 'ROLLBACK' ? { ...done, tag: sql } : undefined)
  const subject = lyingTarget(committing, together(silent, wrongText))
  const { shown } = await findingsOn(text, { reference, subject, profile: duckdb })
  expect(shown.map(([, sql]) => sql)).toEqual(
    expect.arrayContaining(['SELECT i FROM t', "SELECT 'x' AS s"]),
  )
})

test('a column with stored timestamps is ignored, and the other columns are compared', async () => {
  const text = `
CREATE TABLE visits (i INTEGER, seen TIMESTAMPTZ);
INSERT INTO visits SELECT 5, now();
SELECT seen FROM visits;
SELECT seen, i FROM visits;`
  const healthy = await findingsOf(text, () => undefined)
  expect(healthy.shown).toEqual([])
  expect(healthy.doubts).toEqual([])
  const { verdicts } = healthy.trial
  expect(verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree', 'agree'])
  expect(verdicts.flatMap(({ verdict }) => verdict.ignored.map(({ what }) => what))).toEqual(
    expect.arrayContaining(['values of column seen', 'column seen of rows:${schema}.visits']),
  )
  const { shown } = await findingsOf(text, wrongInteger)
  expect(shown).toEqual([['value', 'SELECT seen, i FROM visits']])
})

test('statements that only one side supports are skipped, and the rest is rerun without them', async () => {
  const { plan } = parseCase(
    'CREATE TABLE t (i INTEGER);\nSET lock_timeout = 0;\nCOMMENT ON TABLE t IS NULL;\nSELECT 1;',
    'a.sql',
  )
  const accepts: Lie = (sql) =>
    /^SET/.test(sql) ? { kind: 'done', affected: undefined } : undefined
  const sides = sidesWith(together(accepts, refuses(/^COMMENT/, '0A000')))
  const loaded = { case: { header: {}, plan }, found: 4, skipped: [] }
  const { trial, skipped } = await runFile(loaded, { ...investigation, sides, oracles })
  expect(Object.keys(skipped)).toEqual(['1', '2'])
  expect(Object.values(skipped).map(({ because }) => because)).toEqual([
    'the subject supports it and DuckDB does not: the setting lock_timeout',
    expect.stringContaining('the subject does not support it'),
  ])
  expect(trial.verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree', 'agree'])
})

test("a server may have PostgreSQL's system columns, but no other column that is missing", async () => {
  const { plan } = parseCase(
    'CREATE TABLE t (i INTEGER);\nSELECT ctid FROM t;\nSELECT t.XMIN FROM t;\nSELECT xmin_old FROM t WHERE i > 0;',
    'a.sql',
  )
  const { reference, honest } = duckdbs
  const subject = mistakenTarget(honest, (sql) => sql.replace(/\b(?:ctid|XMIN|xmin_old)\b/, 'i'))
  const sides = { reference, subject, profile: duckdb }
  const loaded = { case: { header: {}, plan }, found: 4, skipped: [] }
  const { trial, skipped } = await runFile(loaded, { ...investigation, sides, oracles })
  expect(Object.values(skipped).map(({ because }) => because)).toEqual([
    'the subject supports it and DuckDB does not: the system column ctid',
    'the subject supports it and DuckDB does not: the system column xmin',
  ])
  expect(trial.verdicts[0]?.verdict.kind).toBe('mismatch')
})

test('the final state is judged after a hang, and each statement counts once', async () => {
  const { trial, executed } = await findingsOf(
    'CREATE TABLE t (i INTEGER);\nSELECT 1;\nSELECT 7;\nINSERT INTO t VALUES (2);',
    (sql) => (sql.includes('7') ? { kind: 'unknown', reason: 'timeout', detail: '' } : undefined),
  )
  expect(trial.verdicts.map(({ verdict }) => verdict.kind)).toEqual(['mismatch', 'agree'])
  expect(executed).toBe(3)
})
