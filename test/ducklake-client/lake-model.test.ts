import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { differential } from '../../oracles/differential/differential.js'
import { lakeModel } from '../../oracles/lake-model/lake-model.js'
import { predictLakeOutcomes } from '../../oracles/lake-model/predict.js'
import { type Plan, planOfSessions, type Step, statementAt } from '../../src/core/plan.js'
import type { Target } from '../../src/core/target.js'
import { mismatchesIn } from '../../src/core/verdict.js'
import { wrapWithOverrides } from '../../src/core/wrap.js'
import { executeOnTarget } from '../../src/execute/both-sides/one-side.js'
import { findFirstMismatch, type Trial, tryPlan } from '../../src/execute/both-sides/trial.js'
import { buildStoredPlan } from '../../src/generate/combinations/stored-cases.js'
import { absentTarget } from '../../src/targets/absent.js'
import { openLakeTarget } from '../../src/targets/ducklake/open-lake.js'
import { ducklake } from '../../src/targets/profile/ducklake.js'
import {
  buildLakeStorage,
  INLINING,
  LAYOUTS,
  MAINTENANCE,
} from '../../workloads/ducklake-client/list/storage.js'
import { buildPair, FIRST_CHOICE, findEntry } from '../harness/fixed-pairs.js'
import { findExtensions } from './extensions.js'

const extensions = findExtensions()
if ('missing' in extensions)
  process.stderr.write(`SKIPPED: the lake model; ${extensions.missing}\n`)

/** One statement per line. `b:` selects the second session. These steps make snapshots 1 and 2. */
const SETUP = `ATTACH 'ducklake:LAKE' AS LAKE (DATA_INLINING_ROW_LIMIT 0)
  CREATE TABLE LAKE.t (k INTEGER NOT NULL, v VARCHAR DEFAULT 'x')
  INSERT INTO LAKE.t VALUES (1, 'a'), (2, 'b'), (2, 'b')`

let scopeCount = 0

const SETTINGS = {
  timeoutMs: 300_000,
  nowNs: () => process.hrtime.bigint(),
  nextScope: () => ({ schema: `goldeneye_model_${++scopeCount}` }),
}

function buildPlan(script: string): Plan {
  const lines = `${SETUP}\n${script}`.replaceAll('LAKE', () => '${db:lake}').split(/\n\s*/)
  return planOfSessions(
    lines.map((line) => (line.startsWith('b: ') ? ['b', line.slice(3)] : ['a', line])),
  )
}

function runScript(script: string, subject: Target, reference = absentTarget): Promise<Trial> {
  const oracles = reference === absentTarget ? [lakeModel] : [differential, lakeModel]
  return tryPlan(buildPlan(script), { reference, subject, profile: ducklake }, oracles, SETTINGS)
}

/** Wraps a client so that it replaces `from` with `to` in each statement. */
function mutate(target: Target, from: string, to: string): Target {
  return wrapWithOverrides(target, {
    open: async (node, scope) => {
      const session = await target.open(node, scope)
      return wrapWithOverrides(session, {
        send: (sent, limits) => session.send({ ...sent, sql: sent.sql.replace(from, to) }, limits),
      })
    },
  })
}

describe.skipIf('missing' in extensions)('the lake model', () => {
  let directory: string
  let client: Target
  let other: Target
  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'goldeneye-model-'))
    const options = {
      directory,
      extensionDirectory: 'folder' in extensions ? extensions.folder : '',
    }
    client = await openLakeTarget({ name: 'client', ...options }, { kind: 'file' })
    other = await openLakeTarget({ name: 'other', ...options }, { kind: 'file' })
  })
  afterAll(async () => {
    await Promise.all([client.close(), other.close()])
    rmSync(directory, { recursive: true })
  })

  test('predicts every read of a correct history', async () => {
    const { verdicts, evidence } = await runScript(
      `SET VARIABLE old = (SELECT max(snapshot_time) FROM LAKE.snapshots())
      BEGIN
      b: UPDATE LAKE.t SET v = v WHERE k = 1
      ALTER TABLE LAKE.t ADD COLUMN n INTEGER DEFAULT 7
      b: INSERT INTO LAKE.t (k) VALUES (3)
      SELECT * FROM LAKE.t
      COMMIT
      SELECT * FROM LAKE.table_changes('t', 2, 5)
      MERGE INTO LAKE.t USING range(3, 5) s(i) ON t.k = i WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (i, 'm', 0)
      BEGIN
      DELETE FROM LAKE.t WHERE k = 2
      INSERT INTO LAKE.t (k) VALUES (NULL)
      COMMIT
      ALTER TABLE LAKE.t RENAME TO u
      CALL ducklake_merge_adjacent_files('LAKE')
      SELECT * FROM LAKE.t AT (TIMESTAMP => getvariable('old'))
      USE LAKE
      SELECT u.k, x.v FROM u LEFT JOIN t x AT (VERSION => 2) USING (k)`,
      client,
    )
    expect(verdicts.map(({ verdict }) => verdict)).toEqual([{ kind: 'agree', ignored: [] }])
    const rowCounts = evidence.subject.predictions
      ?.get(lakeModel.name)
      ?.flatMap((one) => (one.kind === 'predicted' ? one.outcomes : []))
      .flatMap((outcome) => (outcome.kind === 'rows' ? [outcome.rows.length] : []))
    expect(rowCounts).toEqual([3, 6, 3, 6])
  })

  test('follows WITH, aliases and MERGE without column lists', async () => {
    const script = `ALTER TABLE LAKE.t ADD COLUMN n INTEGER
      WITH c AS (SELECT k + 5 AS k FROM LAKE.t) INSERT INTO LAKE.t AS x SELECT k, 'w', 1 FROM c
      WITH c AS (VALUES (1, 'm', 2), (9, 'm', 3)) MERGE INTO LAKE.t USING c AS s(k, v, n) USING (k) WHEN MATCHED THEN UPDATE SET * WHEN NOT MATCHED THEN INSERT BY NAME
      FROM LAKE.t`
    const { verdicts } = await runScript(script, client)
    expect(verdicts.map(({ verdict }) => verdict)).toEqual([{ kind: 'agree', ignored: [] }])
    const wrong = await runScript(script, mutate(client, 'SET *', 'SET v = s.v'))
    expect(findFirstMismatch(wrong)?.mismatch.summary).toContain('read returns the wrong rows')
  })

  const UPDATE = "UPDATE LAKE.t SET v = 'z' WHERE k = 1"
  const TRAVEL = `${UPDATE}\nFROM LAKE.t AT (VERSION => 2)`

  test.each([
    ['read returns the wrong rows', `BEGIN\n${UPDATE}\nCOMMIT\nFROM LAKE.t`, 'COMMIT', 'ROLLBACK'],
    ['time travel returns the wrong rows', TRAVEL, '=> 2', '=> 3'],
    [
      'change feed returns the wrong rows',
      `${UPDATE}\nFROM LAKE.table_deletions('t', 3, 3)`,
      'deletions',
      'insertions',
    ],
    ['INSERT succeeds but must fail', 'INSERT INTO LAKE.t (k) VALUES (NULL)', 'NOT NULL', ''],
    [
      'COMMIT succeeds but must fail',
      `BEGIN\n${UPDATE}\nb: ${UPDATE}\nCOMMIT`,
      'COMMIT',
      'ROLLBACK',
    ],
    ['read fails', 'ALTER TABLE LAKE.t RENAME TO u\nFROM LAKE.u', 'TO u', 'TO w'],
  ])('catches a mutant: %s', async (variant, script, from, to) => {
    const trial = await runScript(script, mutate(client, from, to))
    expect(findFirstMismatch(trial)?.mismatch).toMatchObject({
      code: 'lake-model',
      facts: { variant },
    })
  })

  const ALTER = 'ALTER TABLE LAKE.t'

  test('accepts the limits of DuckLake, and the rejection of invalid DDL', async () => {
    const rejected = [
      ...['PRIMARY KEY', 'CHECK (a > 0)', ', b AS (a)', '[2]', ', A INT', "DEFAULT 'x'"].map(
        (clause) => `CREATE TABLE LAKE.u (a INT ${clause})`,
      ),
      ...[
        'n INT DEFAULT 1 + 1',
        'n INT[] DEFAULT [1]',
        'n BIT',
        'n TEXT COLLATE nocase',
        'K INT',
      ].map((column) => `${ALTER} ADD ${column}`),
      ...['TYPE VARCHAR', 'TYPE BIGINT USING k + 1', 'SET NOT NULL'].map(
        (action) => `${ALTER} ALTER k ${action}`,
      ),
      ...['ALTER w DROP NOT NULL', 'DROP k', 'DROP w', 'DROP nope'].map(
        (action) => `${ALTER} ${action}`,
      ),
      ...['nope', 'k + 1', 'year(nope)'].map((key) => `${ALTER} SET PARTITIONED BY (${key})`),
      'ALTER TABLE LAKE.e ALTER a SET NOT NULL',
      'ALTER TABLE LAKE.e DROP a',
      'CREATE INDEX i ON LAKE.t (k)',
      'DROP VIEW LAKE.t',
      'DROP TABLE LAKE.t CASCADE',
    ]
    const { verdicts, evidence } = await runScript(
      `CREATE TABLE LAKE.e (a INT)
      ${ALTER} SET PARTITIONED BY (v)
      ${ALTER} RENAME v TO w
      ${ALTER} SET SORTED BY (k DESC)
      ${rejected.join('\n')}`,
      client,
    )
    const kinds = evidence.subject.records
      .slice(-rejected.length)
      .map((one) => one.outcomes[0]?.kind)
    expect(kinds).toEqual(rejected.map(() => 'error'))
    expect(verdicts[0]?.verdict).toEqual({ kind: 'agree', ignored: [] })
  })

  test.each([
    ['ADD n INT DEFAULT 1', 'constraints are not supported, does not support generated columns'],
    ['ADD n INT DEFAULT 1', 'non-literal default, Default value for LIST type not supported'],
    ['ADD n TEXT', 'unsupported type VARCHAR, Collations are not supported, reserved by DuckLake'],
    [
      'ADD n TEXT',
      'conflict, ALTER on a table with transaction-local, compression type for a column',
    ],
    [
      'ALTER k TYPE BIGINT',
      'only widening type promotions, cannot be modified using an expression',
    ],
    [
      'ALTER v SET NOT NULL',
      'already has a NOT NULL, no stats are available, no column stats are available',
    ],
    ['ALTER k DROP NOT NULL', 'has no NOT NULL'],
    [
      'DROP v',
      'is sorted by this column, is partitioned by this column, Cascade Drop not supported',
    ],
    ['SET PARTITIONED BY (k)', 'Unsupported partition key'],
  ])('reports that %s fails for a limit that it does not meet: %s', async (action, errors) => {
    const failing = mutate(client, 'ALTER TABLE', `SELECT error('${errors}') --`)
    const found = findFirstMismatch(await runScript(`${ALTER} ${action}`, failing))
    expect(found?.mismatch.facts?.variant).toBe('ALTER TABLE fails')
  })

  test.each([
    ['', `${ALTER} ADD K INT`],
    ['', `${ALTER} RENAME k TO v`],
    ['', `${ALTER} DROP nope`],
    ['', `${ALTER} ALTER k TYPE SMALLINT`],
    ['', `${ALTER} ALTER v TYPE INT`],
    ['', `${ALTER} SET SORTED BY (nope DESC)`],
    [`${ALTER} DROP v\n`, `${ALTER} DROP k`],
    ['', 'CREATE TABLE LAKE.u (a INT, A INT)'],
    ['', 'DROP SCHEMA LAKE.main'],
    ['', 'CREATE VIEW LAKE.t AS SELECT 1'],
  ])('reports DDL that succeeds but must fail: %s%s', async (before, ddl) => {
    const lenient = mutate(
      client,
      ddl.replace('LAKE', () => '${db:lake}'),
      'SET VARIABLE x = 1',
    )
    const found = findFirstMismatch(await runScript(before + ddl, lenient))
    expect(found?.mismatch.facts?.variant).toMatch(/succeeds but must fail$/)
  })

  test('follows a new struct field whose default needs a cast', async () => {
    const { verdicts } = await runScript(
      `CREATE TABLE LAKE.s AS SELECT {a: 1} AS c
      ALTER TABLE LAKE.s ADD c.d DATE DEFAULT '2024-01-31'
      FROM LAKE.s`,
      client,
    )
    expect(verdicts[0]?.verdict).toEqual({ kind: 'agree', ignored: [] })
  })

  test.each([
    ['v::INT = 1', undefined],
    ['k::TINYINT = 1', 'read fails'],
  ])('accepts a conversion error only if a plan can raise it: %s', async (item, variant) => {
    const eager = mutate(client, 'SELECT k FROM (', "SELECT 'a'::INT FROM (")
    const trial = await runScript(`SELECT k FROM (SELECT k, ${item} FROM LAKE.t)`, eager)
    expect(findFirstMismatch(trial)?.mismatch.facts?.variant).toBe(variant)
  })

  test("does not blame the lake for an error that DuckDB's optimizer causes", async () => {
    const trial = await runScript('SELECT TRY(v::INT + v::INT) FROM LAKE.t', client)
    expect(findFirstMismatch(trial)).toBeUndefined()
  })

  const FLUSH = "FROM ducklake_flush_inlined_data('LAKE')"
  const INSERT = "INSERT INTO LAKE.t VALUES (4, 'd')"
  const INLINE = `CALL LAKE.set_option('data_inlining_row_limit', 10)\n${INSERT}`

  test.each([
    [
      'an argument of the wrong type',
      "CALL ducklake_merge_adjacent_files('LAKE', 't', max_compacted_files => -1)",
      'Failed to cast',
    ],
    ['concurrent flushes', `${INLINE}\nBEGIN\n${FLUSH}\nb: ${FLUSH}\nCOMMIT`, 'Conflict'],
    [
      'a write and a compaction in one transaction',
      `${INSERT}\nBEGIN\nFROM ducklake_merge_adjacent_files('LAKE')\n${INSERT}\nCOMMIT`,
      'perform compaction',
    ],
  ])('lets the lake reject %s', async (_, script, message) => {
    const { verdicts, evidence } = await runScript(`${script}\nFROM LAKE.t`, client)
    const outcomes = evidence.subject.records.flatMap((record) => record.outcomes)
    expect(outcomes.filter(({ kind }) => kind === 'error')).toMatchObject([
      { message: expect.stringContaining(message) },
    ])
    expect(verdicts[0]?.verdict.kind).toBe('agree')
  })

  test.each(['conflict', 'Failed to cast value'])(
    'reports a lone flush that fails: %s',
    async (cause) => {
      const failing = mutate(
        client,
        'FROM ducklake_flush',
        `SELECT error('Failed to flush: ${cause}') --`,
      )
      expect(findFirstMismatch(await runScript(FLUSH, failing))?.mismatch.code).toBe('lake-model')
    },
  )

  test.each([
    { made: 2, commits: 2, hasUnknownCommit: true, problems: [] },
    { made: 3, commits: 2, hasUnknownCommit: true, problems: [] },
    { made: 3, commits: 2, hasUnknownCommit: false, problems: ['snapshot has the wrong rows'] },
    { made: 4, commits: 2, hasUnknownCommit: true, problems: ['snapshot has the wrong rows'] },
    { made: 1, commits: 2, hasUnknownCommit: true, problems: ['snapshot has the wrong rows'] },
  ])(
    'judges $made commits if $commits were acknowledged (unknown: $hasUnknownCommit)',
    async ({ made, problems, ...seen }) => {
      const given = buildPlan(`BEGIN\n${INSERT}`)
      // As a reference, the client commits as often as the effect says.
      const step: Step = {
        kind: 'fault',
        session: 'a',
        fault: { action: 'kill-in-commit' },
        effect: { lost: ['a'], commits: made },
      }
      const plan = { ...given, steps: [...given.steps, step] }
      const ran = await executeOnTarget(plan, client, {
        settings: SETTINGS,
        oracles: [lakeModel],
        profile: ducklake,
      })
      const records = ran.records.map((one) => ({
        ...one,
        effect: one.effect && { ...one.effect, ...seen },
      }))
      const predictions = new Map([
        [lakeModel.name, await predictLakeOutcomes(plan, { ...ran, records })],
      ])
      const verdict = lakeModel.judge(
        { plan, reference: ran, subject: { ...ran, records, predictions } },
        ducklake,
      )
      expect(verdict.kind).not.toBe('inconclusive')
      expect(mismatchesIn(verdict).map(({ facts }) => facts?.variant)).toEqual(problems)
    },
  )

  test('predicts every read of listed combinations, and notices a wrong one', async () => {
    const scripts = [
      'update-several / delete / dropped column / autocommit',
      'drop-and-add-column / insert-row / quoted names / committed transaction',
    ].map(buildPair)
    const [first, second] = ['flush and compaction', 'expiry'].map((name) =>
      findEntry(MAINTENANCE, name),
    )
    const choice = {
      inlining: findEntry(INLINING, 'files and inlined rows'),
      layout: findEntry(LAYOUTS, 'partitioned'),
      maintenance: { first, second },
    }
    const plan = buildStoredPlan('f', scripts, buildLakeStorage(choice, FIRST_CHOICE))
    const run = (subject: Target) =>
      tryPlan(plan, { reference: absentTarget, subject, profile: ducklake }, [lakeModel], SETTINGS)
    const { verdicts, evidence } = await run(client)
    expect(verdicts[0]?.verdict).toMatchObject({ kind: 'agree', ignored: [] })
    const predicted = evidence.subject.predictions?.get(lakeModel.name)?.map((one) => one.stepIndex)
    const reads = [...plan.steps.keys()].filter((at) =>
      /^SELECT .*t_c/.test(statementAt(plan, at)?.sql ?? ''),
    )
    expect(predicted).toEqual(expect.arrayContaining(reads))
    expect(findFirstMismatch(await run(mutate(client, 'n + 20', 'n + 21')))).toBeDefined()
  })

  test('is inconclusive after a write that it cannot follow', async () => {
    const { verdicts } = await runScript('DELETE FROM LAKE.t WHERE rowid = 0\nFROM LAKE.t', client)
    expect(verdicts[0]?.verdict.kind).toBe('inconclusive')
  })

  test('still compares the sides if both contradict the model', async () => {
    const [wrong, wrongReference] = [mutate(client, '=> 2', '=> 3'), mutate(other, '=> 2', '=> 3')]
    const script = `${TRAVEL}\nSELECT count(*) FROM LAKE.t WHERE k = 2`
    const trial = await runScript(script, mutate(wrong, 'k = 2', 'k = 9'), wrongReference)
    expect(findFirstMismatch(trial)?.mismatch.stepIndex).toBe(trial.evidence.plan.steps.length - 1)
  })

  test('accepts a rejected write only while the lake requires a commit message', async () => {
    const require = (value: boolean) => `CALL LAKE.set_option('require_commit_message', ${value})`
    const script = `${require(true)}\nINSERT INTO LAKE.t VALUES (5, 'e')\nFROM LAKE.t`
    expect((await runScript(script, client)).verdicts[0]?.verdict.kind).toBe('agree')
    const strict = await runScript(script.replace('true', 'false'), mutate(client, 'false', 'true'))
    expect(findFirstMismatch(strict)?.mismatch.stepIndex).toBe(4)
  })

  test('blames the subject only if the reference matches the model', async () => {
    const [wrong, wrongReference] = [mutate(client, '=> 2', '=> 3'), mutate(other, '=> 2', '=> 3')]
    expect(findFirstMismatch(await runScript(TRAVEL, wrong, other))?.mismatch.stepIndex).toBe(4)
    for (const subject of [wrong, client]) {
      const trial = await runScript(TRAVEL, subject, wrongReference)
      expect([findFirstMismatch(trial), trial.evidence.upstreamFrom]).toEqual([undefined, 4])
    }
  })
})
