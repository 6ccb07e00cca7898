import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { commitProtocol } from '../../oracles/commit-protocol/commit-protocol.js'
import { differential } from '../../oracles/differential/differential.js'
import { parseCase } from '../../src/cases/case-file.js'
import { DIAGNOSES } from '../../src/core/diagnosis.js'
import { judgeWithOracles, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { formatSendComment } from '../../src/report/format.js'
import { KnownDifferences } from '../../src/triage/excuse/known/known-differences.js'
import { describeStepsForReport } from '../../src/triage/explain/steps-shown.js'
import { listCaseDifferences } from '../../src/triage/group/differences.js'
import { buildFinding } from '../../src/triage/group/finding.js'
import { buildFindingEvents } from '../../src/triage/group/finding-events.js'
import { triageCase } from '../../src/triage/whole-case.js'
import { FROM, Recorded } from '../unit/triage/recorded.js'
import { readStoredCase } from './stored-case.js'

let mutants: MutantSides
beforeAll(async () => {
  mutants = await MutantSides.open({ nodes: 1 })
})
afterAll(() => mutants.close())

async function runWithMutant(mutant: MutantName, text: string) {
  const sides = await mutants.with(mutant)
  const { oracles, settings } = INVESTIGATION
  const trial = await tryPlan(parseCase(text, 'a.sql').plan, sides, oracles, settings)
  return { sides, trial, ...listCaseDifferences(trial, sides.profile) }
}

async function runAndTriage(mutant: MutantName, text: string) {
  const { sides, trial } = await runWithMutant(mutant, text)
  const known = new KnownDifferences([])
  // The clock stands still, so that no reduction ends early.
  const options = { ...INVESTIGATION, known, confirm: 1, reduceBudgetMs: 1, nowMs: () => 0 }
  const record = new Recorded()
  await triageCase(trial, FROM, { sides, options, record })
  const diagnoses = record.findings.map(({ attribution }) => attribution?.diagnosis)
  const writes = record.findings.flatMap(({ write }) => write ?? [])
  return {
    causes: new Set(record.findings.map(({ id }) => id)).size,
    diagnoses: [...new Set(diagnoses)],
    writes,
    record,
  }
}

const TABLE = "CREATE TABLE t (k INTEGER PRIMARY KEY, v VARCHAR);\nINSERT INTO t VALUES (1, '');"

test('a duplicate key and a doubled text are both diagnosed if Describe executes', {
  tags: 'slow',
}, async () => {
  const text = `${TABLE}
-- @delivery extended
INSERT INTO t VALUES (2, '') RETURNING k;
-- @delivery extended
UPDATE t SET v = v || 'a' RETURNING v;`
  // The third finding is the row that the failed INSERT leaves in the table.
  expect(await runAndTriage('describe-executes', text)).toMatchObject({
    causes: 3,
    diagnoses: [DIAGNOSES.executedTwice],
  })
})

test('rows and tables that survive a ROLLBACK are found', { tags: 'slow' }, async () => {
  const rows = 'CREATE TABLE t (c INTEGER);\nBEGIN;\nINSERT INTO t VALUES (1);\nROLLBACK;'
  const tables = 'BEGIN;\nCREATE TABLE t (c INTEGER);\nROLLBACK;\nSELECT 0 FROM t;'
  for (const text of [rows, tables])
    expect((await runAndTriage('rollback-ignored', text)).causes).toBeGreaterThan(0)
})

test('detects results sent after an error, whichever message comes first', {
  tags: 'slow',
}, async () => {
  const text = `${TABLE}
-- @delivery extended
SELECT 0 FROM no_such_table;
-- @delivery pipeline
-- @batch
INSERT INTO t VALUES (1, ''); SELECT 1
-- @end
;`
  expect((await runAndTriage('error-skips-nothing', text)).causes).toBe(2)
})

test('a wrong OID is not also reported as a wrong value in COPY, binary results or the final state', async () => {
  const queries = ['simple', 'copy', 'extended results=binary'].map(
    (delivery) => `-- @delivery ${delivery}\n-- @same q\nSELECT 'é' AS v, 1.5::DOUBLE AS d;`,
  )
  const { all } = await runWithMutant(
    'every-oid-int8',
    `CREATE MACRO m() AS 'é';\n${queries.join('\n')}`,
  )
  expect([...new Set(all.map(({ key }) => key.kind))]).toEqual(['type'])
})

test('ignores a table that is missing because COPY FROM DATABASE was rejected', async () => {
  const text = `ATTACH '' AS crm;
CREATE TABLE crm.t AS SELECT 0;
ATTACH '' AS archive;
COPY FROM DATABASE crm TO archive;
SELECT 0 FROM archive.t;`
  const { all, trial } = await runWithMutant('no-copy', text)
  expect(trial.evidence.subject.records[4]?.outcomes[0]?.kind).toBe('error')
  expect(all).toEqual([])
})

test('finds mismatches in several complete results without a rerun', async () => {
  const { all, blockedAt } = await runWithMutant('tag-count-off', 'SELECT 1;\nSELECT 2;\nSELECT 3;')
  expect(blockedAt).toBeUndefined()
  expect(new Set(all.map(({ mismatch }) => mismatch.stepIndex)).size).toBe(3)
})

test('a lost DuckLake write is found', { tags: 'slow' }, async () => {
  const mutant = 'statistics-update-lost'
  const { causes } = await runAndTriage(mutant, readStoredCase(mutant).text)
  expect(causes).toBe(1)
})

test('does not report clock differences between the sides as wrong rows', async () => {
  const text = `CREATE TABLE t (c TIMESTAMPTZ);
BEGIN;
INSERT INTO t VALUES (now());
INSERT INTO t VALUES (now());
SELECT count(DISTINCT c) FROM t;
ROLLBACK;`
  expect(await runAndTriage('now-moves-in-batch', text)).toMatchObject({ causes: 1, writes: [] })
})

const PREPARED = '-- @delivery prepared'

test('stale rows and stale columns share a cause if a prepared statement caches its result', {
  tags: 'slow',
}, async () => {
  const read = `${PREPARED}\nSELECT * FROM t;`
  const text = [TABLE, read, 'DELETE FROM t;', read, 'ALTER TABLE t ADD d DATE;', read].join('\n')
  expect(await runAndTriage('prepared-keeps-first-answer', text)).toMatchObject({
    causes: 1,
    diagnoses: ['a prepared statement repeats its first answer'],
  })
})

test('a wrong name and a wrong value share a cause if sessions share statement names', {
  tags: 'slow',
}, async () => {
  const inSession = (name: string) =>
    `-- @session ${name}\n${PREPARED}\nSELECT '${name}' AS ${name};`
  expect(
    await runAndTriage('prepared-names-leak', [...'aba'].map(inSession).join('\n')),
  ).toMatchObject({
    causes: 1,
    diagnoses: ["sessions overwrite each other's prepared statements"],
  })
})

test('a different prepared statement bug gets neither diagnosis', {
  tags: 'slow',
}, async () => {
  const read = `${PREPARED}\nSELECT * FROM t;`
  const text = [TABLE, read, 'ALTER TABLE t ADD d DATE;', read].join('\n')
  expect(await runAndTriage('stale-plan-after-ddl', text)).toMatchObject({
    causes: 1,
    diagnoses: [undefined],
  })
})

test("does not record a second result from the subject as the reference's", async () => {
  const text = ['simple', 'copy'].map((way) => `-- @delivery ${way}\n-- @same q\nSELECT 'a\\u';`)
  const { trial, sides } = await runWithMutant('copy-out-unescaped', text.join('\n'))
  const marks = trial.verdicts.flatMap(({ oracle, verdict }) => {
    if (verdict.kind !== 'mismatch') return []
    const finding = buildFinding({ trial, oracle, mismatch: verdict }, { sides, from: FROM })
    const closed = buildFindingEvents(finding, 'F1', FROM).find(
      (one) => one.type === 'finding-closed',
    )
    return [[oracle.name, closed?.subjectAlone]]
  })
  expect(marks).toEqual([
    ['differential', undefined],
    ['wire', true],
  ])
})

test('diagnoses a USE that leaks into another session', { tags: 'slow' }, async () => {
  const text = `CREATE SCHEMA o;\nUSE o;\n-- @session b\n${'SELECT current_schema();\n'.repeat(2)}`
  expect(await runAndTriage('alias-leaks', text)).toMatchObject({
    causes: 1,
    diagnoses: ['the search path of one session reaches another'],
  })
})

test('a wrongly computed value, its type and an error around it are found', {
  tags: 'slow',
}, async () => {
  const text = 'SELECT 1 // 2;\nSELECT [7][1 // 1];'
  expect((await runAndTriage('integer-division-keeps-fraction', text)).causes).toBe(3)
})

test('detects binary lists that are described as text, for any element type', {
  tags: 'slow',
}, async () => {
  const binary = (type: string) => `-- @delivery extended results=binary\nSELECT '[1]'::${type}[];`
  const text = ['INTEGER', 'JSON'].map(binary).join('\n')
  expect((await runAndTriage('every-oid-text', text)).causes).toBe(2)
})

test.each([
  ['list-nulls-dropped', "SELECT '[NULL]'::INTEGER[];", 'SELECT [NULL::JSON];'],
  ['empty-text-as-null', "SELECT '';", "SELECT '[, 42]'::VARIANT[];"],
] as const)(
  '%s is found, also in a list that is compared as a whole',
  async (mutant, plain, whole) => {
    expect((await runWithMutant(mutant, whole)).all).toHaveLength(1)
    expect((await runAndTriage(mutant, `${plain}\n${whole}`)).causes).toBe(2)
  },
)

test('reports the wrong transaction status, not the COMMIT mismatch that follows from it', async () => {
  const text = 'BEGIN;\nFROM no_such_table;\nCOMMIT;'
  const { trial, sides } = await runWithMutant('status-failed-after-compile-error', text)
  const { verdicts } = judgeWithOracles(trial.evidence, sides, [commitProtocol, differential])
  expect(verdicts.map(({ verdict }) => verdict.kind)).toEqual(['mismatch', 'mismatch'])
  for (const ordered of [verdicts, verdicts.toReversed()]) {
    const found = listCaseDifferences({ ...trial, verdicts: ordered }, sides.profile)
    expect(found).toMatchObject({ all: [{ key: { kind: 'status' } }], blockedAt: 1 })
  }
})

test('detects lost precision by comparing two protocol modes, also in a list', {
  tags: 'slow',
}, async () => {
  const inBothWays = (type: string, at: number) =>
    ['simple', 'extended'].map(
      (way) => `-- @delivery ${way}\n-- @same q${at}\nSELECT NULL::${type} AS v;`,
    )
  const text = ['DECIMAL', 'DECIMAL[]'].flatMap(inBothWays).join('\n')
  expect((await runWithMutant('precision-not-described', text)).all).toHaveLength(2)
  expect((await runAndTriage('precision-not-described', text)).causes).toBe(2)
})

test('diagnoses a misread binary parameter from a wrong value, an error and an undeleted row', {
  tags: 'slow',
}, async () => {
  const binary = (type: string, sql: string) =>
    `-- @delivery extended params=binary\n-- @params ${type} '1'\n${sql};`
  const text = [
    binary('BIGINT', 'SELECT $1'),
    binary('UINTEGER', 'SELECT $1::UINTEGER'),
    TABLE,
    binary('BIGINT', 'DELETE FROM t WHERE k = $1'),
  ].join('\n')
  const found = await runAndTriage('int8-parameter-reversed', text)
  expect(found).toMatchObject({ causes: 3, diagnoses: [DIAGNOSES.binaryParameter] })
  const steps = found.record.findings.flatMap(({ trial }) => describeStepsForReport(trial.evidence))
  expect(steps.map(formatSendComment)).toContain(" /* extended params=binary; BIGINT '1' */")
})

test("attributes a missing table to another session's USE", { tags: 'slow' }, async () => {
  const text = `${TABLE}
ATTACH ':memory:' AS m;
SELECT 1;
-- @session b
USE m;
-- @session c
SELECT 1;
SELECT 2;
SELECT k FROM t;`
  expect(await runAndTriage('place-leaks', text)).toMatchObject({
    causes: 1,
    diagnoses: [DIAGNOSES.searchPath],
  })
})
