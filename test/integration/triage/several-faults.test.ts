import { expect, test } from 'vitest'
import { catalogInvariants } from '../../../oracles/catalog-invariants/catalog-invariants.js'
import { CATALOG_INVARIANTS } from '../../../oracles/catalog-invariants/invariants/all.js'
import { buildInvariantQuery } from '../../../oracles/catalog-invariants/query.js'
import { commitProtocol } from '../../../oracles/commit-protocol/commit-protocol.js'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { questionText } from '../../../src/compare/oracle-query-header.js'
import { Interrupted, TargetLost } from '../../../src/core/errors.js'
import type { StepRecord } from '../../../src/core/history.js'
import type { Target } from '../../../src/core/target.js'
import {
  findFirstMismatch,
  judgeWithOracles,
  tryPlan,
} from '../../../src/execute/both-sides/trial.js'
import { QUERIES } from '../../../src/mutants/queries.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { diagnoseMismatch } from '../../../src/triage/explain/blame/diagnosis.js'
import { findWrongWriteOfKind } from '../../../src/triage/explain/wrong-write.js'
import { Findings } from '../../../src/triage/findings.js'
import { listCaseDifferences } from '../../../src/triage/group/differences.js'
import { WriteKind } from '../../../src/triage/group/write-kind.js'
import { buildCatalogCreationSql } from '../../../workloads/ducklake-metadata/catalog/creation.js'
import {
  type Lie,
  lyingTarget,
  mistakenTarget,
  together,
  wrongCells,
} from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { accepted } from '../../unit/triage/accepted.js'
import { createTriage } from '../../unit/triage/create-triage.js'
import { FROM, Recorded } from '../../unit/triage/recorded.js'

const two = twoDuckDBs('several', 1)
const triageText = createTriage(two)

/** Simulates a server that silently returns no rows for these types. */
const losesRowsOf =
  (...types: readonly string[]): Lie =>
  (_sql, outcome) =>
    outcome.kind === 'rows' &&
    outcome.columns.some(({ type }) => type.kind === 'duckdb' && types.includes(type.name))
      ? { ...outcome, rows: [] }
      : undefined

test('values that a server cannot send are reduced once for each type', {
  tags: 'slow',
}, async () => {
  const text = `
SELECT '1'::UHUGEINT;
SELECT '101'::BIT;
SELECT i, i::UHUGEINT FROM range(3) AS r(i) WHERE i > 0;
SELECT count(*), '1'::BIT FROM range(3);`
  const { cases } = await triageText(text, losesRowsOf('UHUGEINT', 'BIT'))
  expect(cases).toHaveLength(2)
})

test('rows that are lost for a different reason are a separate cause', {
  tags: 'slow',
}, async () => {
  const text = `
SELECT '1'::UHUGEINT;
SELECT i FROM range(3) AS r(i) GROUP BY i HAVING i > 0;`
  const having: Lie = (sql, outcome) =>
    /HAVING/.test(sql) && outcome.kind === 'rows' ? { ...outcome, rows: [] } : undefined
  const { cases, causes } = await triageText(text, together(losesRowsOf('UHUGEINT'), having))
  expect(causes).toBe(2)
  expect(cases.filter((sql) => sql.includes('HAVING'))).toHaveLength(1)
})

test('a value that is wrong by itself is also found inside a list', {
  tags: 'slow',
}, async () => {
  const late = (cell: string) => cell.replace('2024', '2025')
  const lie = together(wrongCells('DATE', late), wrongCells('DATE[]', late))
  const { cases } = await triageText("SELECT DATE '2024-01-02'; SELECT [DATE '2024-01-02'];", lie)
  expect(cases).toHaveLength(2)
})

test('a wrong tag on every CREATE TABLE does not prevent reducing the table of another finding', {
  tags: 'slow',
}, async () => {
  const text = `
CREATE TABLE t (a INTEGER PRIMARY KEY, b VARCHAR, c DATE);
INSERT INTO t (a) VALUES (1), (2);`
  const lie: Lie = (sql, outcome) => {
    if (outcome.kind !== 'done') return undefined
    return /^CREATE/.test(sql) ? { ...outcome, tag: 'UPDATE' } : { ...outcome, affected: 7 }
  }
  const { cases } = await triageText(text, lie)
  expect(cases).toHaveLength(2)
  expect(cases.join()).not.toMatch(/PRIMARY|VARCHAR|DATE/)
})

test('types whose values lose the same part are one cause, and another loss is a second', {
  tags: 'slow',
}, async () => {
  const text = `
SELECT TIME '01:02:03.5';
SELECT TIMESTAMP '2024-01-02 01:02:03.5';
SELECT DATE '2024-01-02';`
  const whole = (cell: string) => cell.replace('.5', '.0')
  const lie = together(
    wrongCells('TIME', whole),
    wrongCells('TIMESTAMP', whole),
    wrongCells('DATE', (cell) => cell.replace('2024', '2025')),
  )
  const { cases, causes } = await triageText(text, lie)
  expect([cases.length, causes]).toEqual([2, 2])
})

test('a minimal case lists only its own objects, because any two servers differ in the rest', {
  tags: 'slow',
}, async () => {
  const text = `
CREATE TABLE t (i INTEGER);
SELECT table_name FROM information_schema.tables WHERE table_schema = '\${schema}';`
  const listsNothing: Lie = (sql, outcome) =>
    /information_schema/.test(sql) && outcome.kind === 'rows' ? { ...outcome, rows: [] } : undefined
  const { cases } = await triageText(text, listsNothing)
  expect(cases).toEqual([expect.stringMatching(/information_schema.*WHERE.*\$\{schema\}/)])
})

const NO_LIE: Lie = () => undefined

test('a minimal case does not deallocate a statement that it has not prepared', {
  tags: 'slow',
}, async () => {
  const refuses: Lie = (sql) =>
    sql.startsWith('DEALLOCATE')
      ? { kind: 'error', errorClass: 'catalog', message: 'there is no such statement' }
      : undefined
  const { cases } = await triageText('SELECT 1; PREPARE p AS SELECT 1; DEALLOCATE p;', refuses)
  expect(cases).toEqual([expect.stringMatching(/^PREPARE .*; DEALLOCATE/)])
})

test('settings that have no effect are diagnosed', { tags: 'slow' }, async () => {
  const text = `
SET VARIABLE answer = 42;
SELECT getvariable('answer');
SET SESSION default_null_order = 'nulls_first';
SELECT * FROM (VALUES (1), (NULL)) AS v(i) ORDER BY i;`
  const deaf = mistakenTarget(two.honest, (sql) => sql.replace(/^SET .*/s, 'RESET VARIABLE other'))
  const { diagnoses } = await triageText(text, NO_LIE, deaf)
  expect(diagnoses).toEqual(Array(2).fill('an earlier SET has no effect'))
})

test('a known diagnosis does not explain a different wrong result after the same statement', async () => {
  const text =
    "SET VARIABLE a = 42; SELECT getvariable('a'); SELECT coalesce(getvariable('a'), 1)::DOUBLE;"
  const deaf = mistakenTarget(two.honest, (sql) => sql.replace(/^SET .*/s, 'RESET VARIABLE other'))
  const { diagnoses } = await triageText(
    text,
    wrongCells('DOUBLE', () => '7'),
    deaf,
  )
  expect(diagnoses).toEqual(['an earlier SET has no effect', undefined])
})

test('an inherited temporary table is diagnosed', { tags: 'slow' }, async () => {
  const message = 'Catalog Error: Table with name "t" already exists!'
  const pooled: Lie = (sql) =>
    sql.includes('TEMP') ? { kind: 'error', errorClass: 'catalog', message } : undefined
  const { diagnoses } = await triageText('CREATE TEMP TABLE t (i INTEGER);', pooled)
  expect(diagnoses).toEqual(['a new session inherits the temporary tables of a closed one'])
})

test('an inherited temporary table is also diagnosed after other steps', {
  tags: 'slow',
}, async () => {
  const message = 'Catalog Error: Table with name "u" already exists!'
  const pooled: Lie = (sql) =>
    sql.includes('TEMP') ? { kind: 'error', errorClass: 'catalog', message } : undefined
  expect(await diagnosed('SELECT 0; CREATE TEMP TABLE u (i INTEGER);', pooled)).toBe(
    'a new session inherits the temporary tables of a closed one',
  )
})

test('a closed connection is not blamed on a bug that causes no error on the reference', async () => {
  const closing: Lie = () => ({ kind: 'unknown', reason: 'connection-lost', detail: '' })
  expect(
    await diagnosed("-- @delivery extended\n-- @params INTEGER '1'\nSELECT $1;", closing),
  ).toBeUndefined()
})

/** Returns the diagnosis of an unreduced case, assuming that every other difference has a known cause. */
async function diagnosed(text: string, lie: Lie) {
  const sides = { reference: two.reference, subject: lyingTarget(two.honest, lie), profile: duckdb }
  const trial = await tryPlan(parseCase(text, 'a.sql').plan, sides, [differential], two.settings)
  const found = findFirstMismatch(trial)
  expect(found).toBeDefined()
  return (
    found &&
    (await diagnoseMismatch({ trial, ...found }, sides, two.settings, () => true))?.diagnosis
  )
}

test('a BEGIN that is ignored only within a transaction is diagnosed as a second BEGIN', {
  tags: 'slow',
}, async () => {
  let begun = 0
  const subject = mistakenTarget(two.honest, (sql) =>
    sql === 'BEGIN' && ++begun > 1 ? 'RESET VARIABLE other' : sql,
  )
  const sides = { reference: two.reference, subject, profile: duckdb }
  const { plan } = parseCase('BEGIN; BEGIN; SELECT 0;', 'a.sql')
  const { evidence } = await tryPlan(plan, sides, [differential], two.settings)
  // Mask the result of the second BEGIN, as triage does once it is known to differ.
  const records = evidence.subject.records.with(1, evidence.reference.records[1] as StepRecord)
  const masked = { ...evidence, subject: { ...evidence.subject, records } }
  const trial = judgeWithOracles(masked, sides, [differential])
  const found = findFirstMismatch(trial)
  expect(found && (await diagnoseMismatch({ trial, ...found }, sides, two.settings))).toEqual({
    diagnosis: 'a second BEGIN has no effect',
    noEffect: { kind: 'BEGIN', isRepeated: true },
    ignored: ['BEGIN'],
  })
})

test('a conflict that is not reported is not blamed on a BEGIN that has opened its transaction', async () => {
  const text = `
CREATE TABLE t AS SELECT 0 AS c;
BEGIN; UPDATE t SET c = 1;
-- @session b
UPDATE t SET c = 2;`
  const swallows: Lie = (_sql, outcome) =>
    outcome.kind === 'error' && outcome.errorClass === 'transaction'
      ? { kind: 'done', affected: 1 }
      : undefined
  expect((await triageText(text, swallows)).diagnoses).toEqual([undefined])
})

test('an error at ROLLBACK is blamed on BEGIN only if it reports a missing transaction', async () => {
  const diagnosesWith = async (message: string) => {
    const deaf = mistakenTarget(two.honest, (sql) => sql.replace('BEGIN', 'RESET VARIABLE other'))
    const lie: Lie = (_sql, outcome) =>
      outcome.kind === 'error' ? { ...outcome, message: message || outcome.message } : undefined
    const subject = lyingTarget(deaf, lie)
    const sides = {
      reference: two.reference,
      subject,
      profile: { ...duckdb, status: 'untold' },
    } as const
    const { plan } = parseCase('BEGIN; ROLLBACK;', 'a.sql')
    const trial = await tryPlan(plan, sides, [differential], two.settings)
    const found = findFirstMismatch(trial)
    expect(found?.mismatch).toMatchObject({ mismatch: 'outcome', stepIndex: 1 })
    return found && (await diagnoseMismatch({ trial, ...found }, sides, two.settings))?.diagnosis
  }
  expect(await diagnosesWith('')).toBe('an earlier BEGIN has no effect')
  expect(await diagnosesWith('Current transaction is aborted')).toBeUndefined()
})

test('a wrong result after a setting that took effect is not blamed on the setting', async () => {
  const text = "SET VARIABLE answer = 42; SELECT getvariable('answer');"
  const { diagnoses } = await triageText(
    text,
    wrongCells('INTEGER', () => '7'),
  )
  expect(diagnoses).toEqual([undefined])
})

test('results that can be sent only as text are diagnosed, whatever the error messages', {
  tags: 'slow',
}, async () => {
  const text = "SELECT struct_pack(a := 1); SELECT union_value(b := 2); SELECT reverse('x');"
  const lie: Lie = (sql, outcome) => {
    const [{ type } = { type: undefined }] = outcome.kind === 'rows' ? outcome.columns : []
    const name = type?.kind === 'duckdb' ? /^(?:STRUCT|UNION)/.exec(type.name)?.[0] : undefined
    const message = name ?? (/reverse/.test(sql) ? 'unknown function' : undefined)
    return message === undefined ? undefined : { kind: 'error', errorClass: 'binder', message }
  }
  const { causes, diagnoses } = await triageText(text, lie)
  expect([causes, diagnoses.filter((one) => one !== undefined)]).toEqual([
    3,
    Array(2).fill('the result cannot be sent'),
  ])
})

test('a wrong infinity is found in each type', { tags: 'slow' }, async () => {
  const text = "SELECT 'infinity'::DATE; SELECT 'infinity'::TIMESTAMP; SELECT 'inf'::DOUBLE;"
  const instead = (text: string | null) => (cell: string) => (/^inf/i.test(cell) ? text : cell)
  const lie = together(
    wrongCells('DATE', instead(null)),
    wrongCells('TIMESTAMP', instead('2000-01-01 00:00:00.000000')),
    wrongCells('DOUBLE', instead('0')),
  )
  const { cases, causes } = await triageText(text, lie)
  expect([cases.length, causes]).toEqual([3, 3])
})

test('a bug in one function is found with each of its symptoms', { tags: 'slow' }, async () => {
  const text = `
SELECT reverse('ab');
SELECT i FROM range(3) AS r(i) WHERE reverse(i || 'x') = 'x1';`
  const mistaken = mistakenTarget(two.honest, (sql) => sql.replaceAll('reverse(', 'lower('))
  expect((await triageText(text, NO_LIE, mistaken)).cases).toHaveLength(2)
})

const SNAPSHOTS = `
CREATE SCHEMA "\${schema:lake}";
CREATE TABLE "\${schema:lake}".ducklake_snapshot (snapshot_id BIGINT PRIMARY KEY);`

test('a minimal case stays valid on the reference, even for an oracle that needs no reference', {
  tags: 'slow',
}, async () => {
  const commit = 'BEGIN; INSERT INTO "${schema:lake}".ducklake_snapshot VALUES (1); COMMIT;'
  const keyless = mistakenTarget(two.honest, (sql) => sql.replace('PRIMARY KEY', ''))
  const text = [SNAPSHOTS, commit, commit].join('\n')
  const { cases } = await triageText(text, () => undefined, keyless, [commitProtocol])
  expect(cases).toEqual([expect.stringContaining('PRIMARY KEY')])
})

test('a wrong value is confirmed in isolation if a rerun of its case does not reach it', async () => {
  let isBroken = false
  const breaks: Lie = (sql) => {
    if (!sql.includes('FROM t')) return undefined
    const error = { kind: 'error', errorClass: 'io', message: 'gone' } as const
    const answer = isBroken ? error : undefined
    isBroken = true
    return answer
  }
  const late = wrongCells('DATE', (cell) => cell.replace('2024', '2025'))
  const text = "CREATE TABLE t AS SELECT DATE '2024-01-02' AS d; SELECT d FROM t;"
  const { cases } = await triageText(text, together(late, breaks))
  expect(cases).toEqual(["SELECT '2024-01-02'::DATE"])
})

/** The invariant that snapshot ids are unique. Its query needs a HAVING clause, and only one table. */
const UNIQUE_SNAPSHOTS = buildInvariantQuery(
  CATALOG_INVARIANTS.filter(({ id }) => id === 'S1'),
  { prefix: '', spec: '1.0' },
)

/** A valid catalog, followed by the oracle's query as triage embeds it. */
const ONE_SNAPSHOT = `CREATE TABLE ducklake_snapshot (snapshot_id BIGINT);
INSERT INTO ducklake_snapshot VALUES (0);
${questionText({ oracle: catalogInvariants.name, rule: 'S1' }, [], UNIQUE_SNAPSHOTS)};`

test('a valid catalog is not reported as corrupt if the server computes the check query incorrectly', async () => {
  const subject = mistakenTarget(two.honest, QUERIES['having-ignored'].rewrite)
  const oracles = [differential, catalogInvariants, state]
  const { cases } = await triageText(ONE_SNAPSHOT, () => undefined, subject, oracles)
  expect(cases).toEqual([expect.stringMatching(/^(?!.*ducklake_).*SELECT.* HAVING /s)])
})

const COUNTER = 'CREATE TABLE t (c INTEGER); INSERT INTO t VALUES (0), (5);'

const BOTH = [differential, state]

/** Simulates a server that applies each increment twice. */
const countsTwice = (target: Target) =>
  mistakenTarget(target, (sql) => sql.replace(/(UPDATE .*? = \w+ \+ )(\d+)/s, '$1 2 * $2'))

test('a write that leaves wrong data is in the reduced case of every statement that reads the data', {
  tags: 'slow',
}, async () => {
  const text = `${COUNTER}
UPDATE t SET c = c + 1; SELECT c FROM t;
-- @batch
INSERT INTO t VALUES (9); UPDATE t SET c = c + 1 WHERE c > 2
-- @end
;
SELECT sum(c) FROM t;
UPDATE t SET c = c + 1 WHERE c < 2; DELETE FROM t WHERE c = 1;`
  const { cases } = await triageText(text, NO_LIE, countsTwice(two.honest), BOTH)
  expect(new Set(cases.map((one) => one.includes('UPDATE')))).toEqual(new Set([true]))
})

test('a query bug is still found after a known write has left wrong data', async () => {
  const text = `${COUNTER}
UPDATE t SET c = c + 1; SELECT c FROM t;
UPDATE t SET c = c + 1 WHERE c > 2; SELECT max(c) FROM t;`
  const subject = mistakenTarget(countsTwice(two.honest), (sql) => sql.replace('max(', 'min('))
  const { cases, causes, seen } = await triageText(text, NO_LIE, subject, BOTH)
  expect([cases, causes]).toEqual([
    [expect.stringContaining('UPDATE'), expect.stringMatching(/^(?!.*UPDATE).*max\(/s)],
    2,
  ])
  // At first the read counts as a consequence. If the additional run logged it, it would stay open in the log.
  expect(seen.filter((text) => text.includes('max('))).toEqual([])
})

test('wrong data from a different write is a separate cause', { tags: 'slow' }, async () => {
  const text = `${COUNTER}
UPDATE t SET c = c + 1; SELECT c FROM t;
UPDATE t SET c = c + 1 WHERE c > 2;
BEGIN; DELETE FROM t; ROLLBACK; SELECT count(*) FROM t;`
  const subject = mistakenTarget(countsTwice(two.honest), (sql) =>
    sql.replace('ROLLBACK', 'COMMIT'),
  )
  const { cases } = await triageText(text, NO_LIE, subject, BOTH)
  expect(cases).toContainEqual(expect.stringMatching(/^(?!.*UPDATE).*ROLLBACK; SELECT/s))
})

test('wrong data from a different UPDATE is investigated, even if a query uses the operator of the first', async () => {
  const text = `${COUNTER}
UPDATE t SET c = c + 1; SELECT c FROM t;
CREATE TABLE u (a INTEGER, s VARCHAR); INSERT INTO u VALUES (0, 'old');
UPDATE u SET s = upper(s); SELECT a + 1, s FROM u;`
  const subject = mistakenTarget(countsTwice(two.honest), (sql) =>
    sql.replace('= upper(', '= lower('),
  )
  const { cases, causes } = await triageText(text, NO_LIE, subject, BOTH)
  expect([cases.at(-1), causes]).toEqual([expect.stringContaining('upper('), 2])
})

test.each([
  ['a query', 'SELECT sum(c) FROM "a b";'],
  ['only the end state', ''],
])('the wrong rows of a write are reported if %s reveals them', async (_, query) => {
  const text = `CREATE TABLE "a b" (c INTEGER); INSERT INTO "a b" VALUES (0);
UPDATE "a b" SET c = c + 1; ${query}`
  const { writes } = await triageText(text, NO_LIE, countsTwice(two.honest), BOTH)
  expect(writes).toEqual([expect.stringMatching(/^\$\{schema\}\..+: expected \(1\), got \(2\)$/)])
})

test('a table that a ROLLBACK leaves is named', { tags: 'slow' }, async () => {
  const subject = mistakenTarget(two.honest, (sql) => sql.replace('ROLLBACK', 'COMMIT'))
  const text = 'BEGIN; CREATE TABLE t (c INTEGER); ROLLBACK;'
  const { writes } = await triageText(text, NO_LIE, subject, [state])
  expect(writes).toEqual(['${schema}.t: the table should not exist'])
})

test('no write is blamed if the rows are correct and only their digest is wrong', async () => {
  const subject = mistakenTarget(two.honest, (sql) => sql.replaceAll('sum(', '1 + sum('))
  const wrongDigest: Target = {
    ...lyingTarget(subject, NO_LIE),
    state: async (scope) =>
      (await subject.state(scope)).map((report) => {
        if (report.kind !== 'state') return report
        const objects = [...report.objects].map(([name, text]) => [name, `${text}0`] as const)
        return { ...report, objects: new Map(objects) }
      }),
  }
  const { writes } = await triageText(`${COUNTER} SELECT sum(c) FROM t;`, NO_LIE, wrongDigest, BOTH)
  expect(writes).toEqual([undefined])
  const { diagnoses } = await triageText(COUNTER, NO_LIE, wrongDigest, [state])
  // The entry of the schema is wrong too. It is a separate finding, which no SELECT explains.
  expect(diagnoses.sort()).toEqual([
    expect.stringMatching(/^a SELECT shows the right rows/),
    undefined,
  ])
})

/** Builds the known difference that `known add` would write. */
function acceptedIncrement(before = ''): KnownDifferences {
  const after = 'after="UPDATE i1 SET i2 = i2 + INTEGER"'
  const one = accepted(`kind=value skeleton="SELECT i1 FROM i2" ${after}`, 'increments')
  const text = `CREATE TABLE t (c INTEGER); INSERT INTO t VALUES (0); ${before} UPDATE t SET c = c + 1;`
  return new KnownDifferences([{ ...one, case: parseCase(`${text} SELECT c FROM t;`, 'k.sql') }])
}

test('a known wrong write covers every statement that reads its rows, and nothing else', async () => {
  const text = `${COUNTER}
UPDATE t SET c = c + 3 WHERE c > 2; SELECT sum(c) FROM t; DELETE FROM t WHERE c = 8;
SELECT max(c) FROM t;`
  const twice = countsTwice(two.honest)
  const alone = await triageText(text, NO_LIE, twice, BOTH, acceptedIncrement())
  expect([alone.cases, alone.accepted]).toEqual([[], ['increments']])
  const subject = mistakenTarget(twice, (sql) => sql.replace('sum(', '1 + sum('))
  const second = await triageText(text, NO_LIE, subject, BOTH, acceptedIncrement())
  expect(second.cases).toEqual([expect.stringMatching(/^(?!.*UPDATE).*sum\(/s)])
})

/** Simulates a server that applies an increment twice, but only within a transaction. */
function countsTwiceInTransaction(): Target {
  const open: Target['open'] = async (...where) => {
    const session = await two.honest.open(...where)
    let isOpen = false
    const send: typeof session.send = async (sent, limits) => {
      const sql = isOpen ? sent.sql.replace(/\+ (\d+)/, '+ 2 * $1') : sent.sql
      const reply = await session.send({ ...sent, sql }, limits)
      isOpen = reply.status === 'T'
      return reply
    }
    return { send, cancel: () => session.cancel(), close: () => session.close() }
  }
  return { ...lyingTarget(two.honest, NO_LIE), open }
}

test('a write that is wrong only in a transaction is reported, and its minimal case covers it', async () => {
  const text = `${COUNTER} BEGIN; UPDATE t SET c = c + 3; SELECT sum(c) FROM t; SELECT max(c) FROM t;`
  const found = await triageText(text, NO_LIE, countsTwiceInTransaction(), BOTH)
  expect(found.writes).toContainEqual(
    expect.stringMatching(/^\$\{schema\}\.t: expected \(\d\), got \(\d\)$/),
  )
  const known = acceptedIncrement('BEGIN;')
  const again = await triageText(text, NO_LIE, countsTwiceInTransaction(), BOTH, known)
  expect([again.cases, again.accepted]).toEqual([[], ['increments']])
})

test('an accepted write is accepted inside of a transaction', async () => {
  const text = `${COUNTER} BEGIN; UPDATE t SET c = c + 3; SELECT sum(c) FROM t; COMMIT;`
  const found = await triageText(text, NO_LIE, countsTwice(two.honest), BOTH, acceptedIncrement())
  expect([found.cases, found.accepted]).toEqual([[], ['increments']])
})

test('a correct write of a known kind does not hide a bug in a statement that depends on it', async () => {
  // Only numbers are added twice, so this UPDATE is right.
  const text = `${COUNTER} UPDATE t SET c = c + abs(9); DELETE FROM t WHERE c = 9;`
  const subject = mistakenTarget(countsTwice(two.honest), (sql) => sql.replace('c = 9', 'c = 99'))
  const found = await triageText(text, NO_LIE, subject, BOTH, acceptedIncrement())
  expect([...new Set(found.cases)]).toEqual([expect.stringContaining('DELETE')])
  expect(found.accepted).toEqual([])
})

test('an accepted write does not hide a ROLLBACK that keeps it', async () => {
  const text = `${COUNTER} BEGIN; UPDATE t SET c = c + 1; ROLLBACK; SELECT c FROM t;`
  const subject = mistakenTarget(two.honest, (sql) => sql.replace('ROLLBACK', 'COMMIT'))
  const found = await triageText(text, NO_LIE, subject, BOTH, acceptedIncrement())
  expect(found.cases).toContainEqual(expect.stringMatching(/ROLLBACK; SELECT/))
  expect(found.accepted).toEqual([])
})

test('a known wrong write that is fixed does not cover a new bug in such writes', async () => {
  const text = `CREATE TABLE t (c INTEGER, d INTEGER); INSERT INTO t VALUES (0, 0);
UPDATE t SET c = c + 1, d = 5; SELECT d FROM t;`
  const subject = mistakenTarget(two.honest, (sql) => sql.replace(/(SET [^,]*), \w+ = \d+/, '$1'))
  const found = await triageText(text, NO_LIE, subject, BOTH, acceptedIncrement())
  expect([found.cases, found.accepted]).toEqual([[expect.stringContaining('UPDATE')], []])
})

test('the query of a known wrong write is not covered after a different write', async () => {
  const text = `${COUNTER} UPDATE t SET c = c - 1; SELECT c FROM t;`
  const subject = mistakenTarget(two.honest, (sql) => sql.replace('c - ', 'c - 1 - '))
  const { cases, accepted } = await triageText(text, NO_LIE, subject, BOTH, acceptedIncrement())
  expect([cases, accepted]).toEqual([[expect.stringContaining('c - ')], []])
})

test('the search for a wrong write does not resend a statement that got no response', async () => {
  let sent = 0
  const hangs: Lie = (sql) => {
    if (!sql.startsWith('DELETE')) return undefined
    sent += 1
    return { kind: 'unknown', reason: 'timeout', detail: '' }
  }
  const sides = {
    reference: two.reference,
    subject: lyingTarget(two.honest, hangs),
    profile: duckdb,
  }
  const oracles = [differential, state]
  const { plan } = parseCase(`${COUNTER} DELETE FROM t;`, 'a.sql')
  const trial = await tryPlan(plan, sides, oracles, two.settings)
  const found = findFirstMismatch(trial)
  const how = {
    settings: two.settings,
    oracles,
    confirm: 1,
    reduceBudgetMs: 1,
    nowMs: () => 0,
    signal: new AbortController().signal,
    perturbed: async () => [],
  }
  expect(found?.mismatch.mismatch).toBe('hang')
  const search = { sides, investigation: how }
  const deletes = new WriteKind(plan, plan.steps.length - 1, true)
  expect(
    found && (await findWrongWriteOfKind(deletes, { trial, ...found }, search)),
  ).toBeUndefined()
  expect(sent).toBe(1)
})

test.each([
  ['when time runs out', new Interrupted(), 'time ran out before a rerun', []],
  ['when the server becomes unreachable', new TargetLost('subject', 'it is gone'), 'afterward', []],
  [
    'when the server becomes unreachable after a later case',
    new TargetLost('subject', 'it is gone'),
    'the server kept running',
    ['SELECT 1;'],
  ],
])('a statement without a response is a finding %s', async (_, because, observed, later) => {
  const hangs: Lie = (sql) =>
    /abs|sign/.test(sql) ? { kind: 'unknown', reason: 'timeout', detail: '' } : undefined
  const subject = lyingTarget(two.honest, hangs)
  const sides = { reference: two.reference, subject, profile: duckdb }
  const options = {
    settings: two.settings,
    oracles: [differential],
    known: new KnownDifferences([]),
    confirm: 1,
    reduceBudgetMs: 1,
    nowMs: () => 0,
    signal: new AbortController().signal,
    perturbed: async () => [],
  }
  const record = new Recorded()
  const findings = new Findings(sides, options, record)
  const meet = async (text: string) => {
    const trial = await tryPlan(parseCase(text, 'a.sql').plan, sides, options.oracles, two.settings)
    await findings.consider(trial, FROM)
  }
  await meet('SELECT abs(1);')
  await findings.next()
  await meet('SELECT sign(1);')
  for (const text of later) await meet(text)
  await findings.end(because)
  expect(record.findings).toHaveLength(2)
  expect(record.findings[1]?.observed).toContain(observed)
})

test('an invariant violation remains the finding if its query is wrong only when tables exist', {
  tags: 'slow',
}, async () => {
  const lake = '"${schema:lake}"'
  const made = buildCatalogCreationSql({ spec: '1.0', encrypted: false }).replaceAll('{M}', lake)
  const text = `CREATE SCHEMA ${lake};\nBEGIN;\n-- @batch\n${made}\n-- @end\n;\nCOMMIT;`
  let hasTable = false
  const mistaken = mistakenTarget(two.honest, (sql) => {
    hasTable ||= sql.includes('CREATE TABLE')
    return hasTable ? QUERIES['having-ignored'].rewrite(sql) : sql
  })
  const reset: Target['reset'] = (scope) => {
    hasTable = false
    return mistaken.reset(scope)
  }
  const subject = { ...mistaken, reset }
  const { cases } = await triageText(text, NO_LIE, subject, [
    differential,
    catalogInvariants,
    state,
  ])
  expect(cases).toEqual([expect.stringMatching(/CREATE TABLE.*ducklake_.*asked by the oracle/s)])
})

test('a constant affected-row count is found both when it is too high and when it is too low', async () => {
  const text = `${COUNTER} DELETE FROM t WHERE c IS NULL;`
  const alwaysOne: Lie = (_sql, outcome) =>
    outcome.kind === 'done' && outcome.affected !== undefined
      ? { ...outcome, affected: 1 }
      : undefined
  expect((await triageText(text, alwaysOne)).causes).toBe(2)
})

test('duplicates of a queued mismatch are logged, so that known add covers them', async () => {
  const lie = wrongCells('INTEGER', () => '7')
  const { cases, explained } = await triageText('SELECT 1; SELECT 2; SELECT 3;', lie)
  expect([cases.length, explained]).toEqual([1, [1, 2]])
})

test('each unreadable value of a row is reduced to itself, and not to its neighbour', {
  tags: 'slow',
}, async () => {
  const text =
    "SELECT * FROM (VALUES (DATE '2024-01-02', '01234567-89ab-cdef-0123-456789abcdef'::UUID));"
  const lie = together(
    wrongCells('DATE', () => 'not DATE: Jan 2'),
    wrongCells('UUID', () => 'not UUID: object'),
  )
  const { cases, causes } = await triageText(text, lie)
  expect(cases).toEqual([
    "SELECT '2000-01-01'::DATE",
    "SELECT '00000000-0000-0000-0000-000000000000'::UUID",
  ])
  expect(causes).toBe(2)
})

test('a value that was accepted in a VALUES list stays accepted without one', async () => {
  const known = new KnownDifferences([
    accepted('kind=value skeleton="SELECT * FROM (VALUES (VARCHAR::DATE), (VARCHAR))"'),
  ])
  const lie = wrongCells('DATE', () => 'not DATE: Jan 2')
  const found = await triageText(
    "SELECT 1, DATE '2024-01-02';",
    lie,
    two.honest,
    [differential],
    known,
  )
  expect(found).toMatchObject({ cases: [], accepted: ['accepted'] })
})

const openMisreading: Target['open'] = async (...where) => {
  const session = await two.honest.open(...where)
  return {
    send: (sent, limits) => {
      const params = sent.params.map(({ text }) => ({
        type: 'VARCHAR',
        text: text?.replace('{', '[') ?? '',
      }))
      return session.send({ ...sent, params }, limits)
    },
    cancel: () => session.cancel(),
    close: () => session.close(),
  }
}

test('a known bug in results does not hide a changed parameter', async () => {
  const withNull = '-- @delivery extended\n-- @params VARCHAR NULL'
  const text = `SELECT '';
${withNull}
SELECT $1 IS NULL;
CREATE TABLE t (d VARCHAR);
${withNull}
INSERT INTO t VALUES ($1), (NULL);
SELECT d FROM t GROUP BY 1;`
  const lie = wrongCells('VARCHAR', (cell) => cell || null)
  const subject = { ...lyingTarget(two.honest, () => undefined), open: openMisreading }
  expect((await triageText(text, lie, subject)).diagnoses).toContain(
    'a NULL parameter is taken for an empty text',
  )
})

test.each([
  [
    'a NULL parameter is taken for an empty text',
    'VARCHAR NULL',
    ['$1::VARCHAR IS NULL', '$1::DATE'],
  ],
  ['the declared type of a parameter is ignored', "INTEGER '1'", ['$1 + 1', 'typeof($1)']],
  ['the text of a parameter is changed', "VARCHAR '{a=1}'", ['$1', '$1::MAP(TEXT, INT)']],
])(
  '%s: wrong values and errors are diagnosed',
  { tags: 'slow' },
  async (diagnosis, param, values) => {
    const open = openMisreading
    const text = values
      .map((value) => `-- @delivery extended\n-- @params ${param}\nSELECT ${value};`)
      .join('\n')
    const subject = { ...lyingTarget(two.honest, () => undefined), open }
    const { diagnoses } = await triageText(text, () => undefined, subject)
    expect(diagnoses).toEqual([diagnosis, diagnosis])
  },
)

test.each([
  ["BEGIN; SELECT error('x');", 0],
  ['BEGIN;', 1],
])(
  '"aborted" instead of the error of a statement after %s is %i findings',
  { tags: 'slow' },
  async (before, count) => {
    const message = 'TransactionContext Error: Current transaction is aborted (please ROLLBACK)'
    const lie: Lie = (_sql, outcome) =>
      outcome.kind === 'error' && outcome.errorClass === 'catalog'
        ? { kind: 'error', errorClass: 'transaction', message }
        : undefined
    const { causes } = await triageText(
      `${before}\n-- @delivery extended\nSELECT no_such_function();`,
      lie,
    )
    expect(causes).toBe(count)
  },
)

test('a rejected snapshot is not a second commit if the transaction is reported as open', async () => {
  const insert = 'INSERT INTO "${schema:lake}".ducklake_snapshot VALUES (0);'
  const text = `CREATE SCHEMA "\${schema:lake}"; CREATE TABLE "\${schema:lake}".ducklake_snapshot (c INTEGER PRIMARY KEY);
BEGIN; ${insert} ${insert} COMMIT;`
  const sides = { reference: two.reference, subject: two.honest, profile: duckdb }
  const { evidence } = await tryPlan(parseCase(text, 'a.sql').plan, sides, [], two.settings)
  const records = evidence.subject.records.map(
    (one): StepRecord => (one.status === 'E' ? { ...one, status: 'T' } : one),
  )
  const subject = { ...evidence.subject, records }
  expect(commitProtocol.judge({ ...evidence, subject }, duckdb).kind).toBe('agree')
})

test('a server that finds BEGIN and COMMIT inside of names is diagnosed for both', {
  tags: 'slow',
}, async () => {
  const text = 'CREATE TABLE t (begin_snapshot INTEGER); CREATE TABLE u (commit_message VARCHAR);'
  const { diagnoses } = await triageText(text, (sql, outcome) => {
    const [tag] = /BEGIN|COMMIT/.exec(sql.toUpperCase()) ?? []
    return tag && outcome.kind === 'done' ? { ...outcome, tag } : undefined
  })
  expect(diagnoses).toEqual(Array(2).fill('a keyword inside a statement is taken for its command'))
})

test('unexpected result sets after many writes are not judged one by one, and hide no other bug', async () => {
  const writes = Array.from({ length: 200 }, (_, at) => `INSERT INTO t VALUES (${at});`)
  const text = ['CREATE TABLE t (i INTEGER);', ...writes, 'SELECT avg(i) FROM t;'].join('\n')
  const asRows: Lie = (_, { kind }) =>
    kind === 'done' ? { kind: 'rows', columns: [], rows: [] } : undefined
  const { causes } = await triageText(
    text,
    together(
      asRows,
      wrongCells('DOUBLE', () => '7'),
    ),
  )
  expect(causes).toBe(2)
  const subject = lyingTarget(two.honest, asRows)
  const sides = { reference: two.reference, subject, profile: duckdb }
  const trial = await tryPlan(parseCase(text, 'a.sql').plan, sides, [differential], two.settings)
  expect(listCaseDifferences(trial, duckdb).all.length).toBeLessThan(writes.length / 2)
})

test.each([
  ['one wrong count', 'UPDATE t SET i = 1'],
  ['the same wrong count twice', 'UPDATE t SET i = 1; UPDATE t SET i = i * 1'],
  ['two wrong counts', 'UPDATE t SET i = 1; UPDATE t SET i = 1 WHERE k > 0'],
])('wrong rows after a batch with %s are reduced', { tags: 'slow' }, async (_, updates) => {
  const text = `CREATE TABLE t AS SELECT range AS k, 0 AS i FROM range(3);
-- @batch
INSERT INTO t VALUES (3, 0); ${updates}
-- @end
;
SELECT sum(i) FROM t;`
  const onlyOne = mistakenTarget(two.honest, (sql) =>
    sql.replaceAll(/(UPDATE \w+ SET [^;]*?)(?: WHERE [^;]*)?(?=;|$)/g, '$1 WHERE rowid = 0'),
  )
  const { cases } = await triageText(text, NO_LIE, onlyOne, [differential, state])
  expect(cases[0]).toMatch(/^CREATE [^;]*;(?: INSERT [^;]*;)? UPDATE \w+ SET \w+ = \w+; SELECT /)
  expect(cases[0]).not.toContain('range AS k')
})
