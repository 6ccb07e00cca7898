import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { statement } from '../../../src/core/statement.js'
import type { Target } from '../../../src/core/target.js'
import type { Oracle } from '../../../src/core/verdict.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { listCaseDifferences } from '../../../src/triage/group/differences.js'
import {
  type Lie,
  lyingTarget,
  mistakenTarget,
  wrongCells,
} from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { accepted } from '../../unit/triage/accepted.js'
import { createTriage } from '../../unit/triage/create-triage.js'

const two = twoDuckDBs('hidden', 1)
const triageText = createTriage(two)
const ORACLES = [differential, state]

const NO_LIE: Lie = () => undefined

const tagsUpdate: Lie = (sql, outcome) =>
  outcome.kind === 'done' && sql.startsWith('CREATE') ? { ...outcome, tag: 'UPDATE' } : undefined

const misnames: Lie = (_sql, outcome) =>
  outcome.kind === 'rows' ? { ...outcome, tag: 'UPDATE' } : undefined

const countsSeven: Lie = (sql, outcome) =>
  outcome.kind === 'done' && sql.startsWith('UPDATE') ? { ...outcome, affected: 7 } : undefined

const addsTwo = () => mistakenTarget(two.honest, (sql) => sql.replace('+ 1', '+ 2'))

const UPDATE = 'CREATE TABLE t (i INTEGER); INSERT INTO t VALUES (1); UPDATE t SET i = i + 1;'

const TWO_UPDATES = UPDATE.replace('UPDATE', 'UPDATE t SET i = 3; UPDATE')

test.each([
  ['tag', tagsUpdate, UPDATE],
  ['count', countsSeven, TWO_UPDATES],
  ['count, followed by a query,', countsSeven, `${TWO_UPDATES} SELECT * FROM t;`],
])('a wrong %s does not hide wrong rows, and is not their cause', async (_, lie, text) => {
  const { causes, writes } = await triageText(text, lie, addsTwo(), ORACLES)
  expect(causes).toBe(2)
  expect(writes.filter(Boolean)).toEqual([expect.stringMatching(/t: expected \(\d\), got \(\d\)/)])
})

test('a wrong count that results from wrong rows is found with them', {
  tags: 'slow',
}, async () => {
  const text = 'CREATE TABLE t AS SELECT 1 AS i; DELETE FROM t WHERE i > 1; SELECT * FROM t;'
  const subject = mistakenTarget(two.honest, (sql) => sql.replace(/^(DELETE .*)>/, '$1>='))
  const { cases } = await triageText(text, NO_LIE, subject, ORACLES)
  expect(cases).toHaveLength(2)
})

const ROLLED_BACK = `
CREATE TABLE t (i INTEGER);
START TRANSACTION; INSERT INTO t VALUES (1); ROLLBACK;
SELECT * FROM t;`

/** Simulates a server that ignores START TRANSACTION and ROLLBACK, but supports BEGIN. */
const withoutStart = () =>
  mistakenTarget(two.honest, (sql) => sql.replace(/^(?:START|ROLLBACK).*/, 'RESET VARIABLE other'))

const ANY_TAG: Lie = (_sql, outcome) =>
  outcome.kind === 'done' ? { ...outcome, tag: undefined } : undefined

test('a transaction that does not begin is diagnosed by the row that its ROLLBACK keeps', {
  tags: 'slow',
}, async () => {
  const { diagnoses } = await triageText(ROLLED_BACK, ANY_TAG, withoutStart(), ORACLES)
  expect(diagnoses[0]).toBe('an earlier START TRANSACTION has no effect')
})

/** Wraps a target so that it reports the transaction status `right` as `reported`. */
function reporting(target: Target, right: string, reported: 'I' | 'T'): Target {
  const open: Target['open'] = async (...where) => {
    const session = await target.open(...where)
    const send: typeof session.send = async (...sent) => {
      const reply = await session.send(...sent)
      return reply.status === right ? { ...reply, status: reported } : reply
    }
    return { ...session, send }
  }
  return { ...mistakenTarget(target, (sql) => sql), open }
}

const FAILED = "BEGIN; SELECT CAST('x' AS INTEGER);"

test('a wrong status of a failed transaction is a different cause than an ignored START TRANSACTION', {
  tags: 'slow',
}, async () => {
  const subject = reporting(withoutStart(), 'E', 'T')
  const { cases } = await triageText(`${ROLLED_BACK} ${FAILED}`, ANY_TAG, subject)
  expect(cases).toContainEqual(expect.stringMatching(/^BEGIN; SELECT CAST/))
})

test('the status is still checked after an ignored transaction, if the server reports other ones', async () => {
  const subject = reporting(withoutStart(), 'E', 'I')
  const { causes } = await triageText(`${ROLLED_BACK} ${FAILED}`, ANY_TAG, subject)
  expect(causes).toBe(3)
})

test('a server that supports transactions but always reports idle has one bug', async () => {
  const honest = mistakenTarget(two.honest, (sql) => sql)
  const subject = reporting(reporting(honest, 'T', 'I'), 'E', 'I')
  const { causes } = await triageText(`${ROLLED_BACK} ${FAILED}`, NO_LIE, subject, ORACLES)
  expect(causes).toBe(1)
})

test('a ROLLBACK that commits is not blamed on a BEGIN that only reports the wrong status', {
  tags: 'slow',
}, async () => {
  const commits = mistakenTarget(two.honest, (sql) => sql.replace('ROLLBACK', 'COMMIT'))
  const subject = reporting(commits, 'T', 'I')
  const { causes, diagnoses } = await triageText(ROLLED_BACK, ANY_TAG, subject, ORACLES)
  expect([causes, diagnoses[0]]).toEqual([2, 'an earlier ROLLBACK has no effect'])
})

test('a wrong tag does not hide which statement has no effect', async () => {
  const deaf = mistakenTarget(two.honest, (sql) => sql.replace(/^SET .*/s, 'RESET VARIABLE other'))
  const text = "SET VARIABLE answer = 42; SELECT 1 WHERE getvariable('answer');"
  const { diagnoses } = await triageText(text, misnames, deaf)
  expect(diagnoses).toContain('an earlier SET has no effect')
})

test.each(['T', 'I'] as const)(
  'a commit on disconnect is diagnosed, with the status %s',
  async (reported) => {
    const open: Target['open'] = async (...where) => {
      const session = await two.honest.open(...where)
      const close = async () => {
        await session.send(statement('COMMIT'), two.settings)
        await session.close()
      }
      return { send: (...sent) => session.send(...sent), cancel: () => session.cancel(), close }
    }
    const subject = reporting({ ...mistakenTarget(two.honest, (sql) => sql), open }, 'T', reported)
    const text = 'CREATE TABLE t AS SELECT 1; BEGIN; DELETE FROM t;'
    const { diagnoses } = await triageText(text, NO_LIE, subject, ORACLES)
    expect(diagnoses.filter(Boolean)).toEqual([
      expect.stringMatching(/open when its client disconnects/),
    ])
  },
)

const COUNT = 'oracle=differential kind=affected-rows'

test.each([
  ['for any statement does not cover wrong rows', 'skeleton=any shows="* became 7 changed"', 1],
  ['for one statement also covers its rows', 'skeleton="UPDATE i1 SET i2 = i2 + INTEGER"', 0],
])('a count that is accepted %s', async (_, match, causes) => {
  const known = new KnownDifferences([accepted(`${COUNT} ${match}`, 'count')])
  const found = await triageText(UPDATE, countsSeven, addsTwo(), ORACLES, known)
  expect([found.accepted, found.causes]).toEqual([['count'], causes])
})

test('a bug in every result needs few oracle calls, and hides no other bug in a long case', async () => {
  const queries = Array.from({ length: 600 }, (_, at) => `SELECT ${at};`)
  const wrong = wrongCells('INTEGER', (cell) => (cell === '590' ? '591' : cell))
  const subject = lyingTarget(lyingTarget(two.honest, wrong), misnames)
  const sides = { reference: two.reference, subject, profile: duckdb }
  const { plan } = parseCase(queries.join('\n'), 'a.sql')
  let judgements = 0
  const counting: Oracle = {
    ...differential,
    judge: (...all) => {
      judgements += 1
      return differential.judge(...all)
    },
  }
  const { all } = listCaseDifferences(await tryPlan(plan, sides, [counting], two.settings), duckdb)
  const values = all.filter(({ key }) => key.kind === 'value')
  expect([all[0]?.key.kind, ...values.map(({ mismatch }) => mismatch.stepIndex)]).toEqual([
    'tag',
    590,
  ])
  expect(judgements).toBeLessThan(100)
})

test('many wrong counts do not hide a later wrong query result', async () => {
  const text = `CREATE TABLE t AS SELECT 1 AS i; ${'UPDATE t SET i = 3;'.repeat(200)} SELECT i FROM t;`
  const wrong = wrongCells('INTEGER', () => '4')
  const subject = lyingTarget(lyingTarget(two.honest, wrong), countsSeven)
  const sides = { reference: two.reference, subject, profile: duckdb }
  const trial = await tryPlan(parseCase(text, 'a.sql').plan, sides, [differential], two.settings)
  const kinds = listCaseDifferences(trial, duckdb).all.map(({ key }) => key.kind)
  expect([kinds[0], kinds.at(-1)]).toEqual(['affected-rows', 'value'])
  expect(kinds.length).toBeLessThan(100)
})

test('many occurrences of a known wrong count do not hide a different wrong count', async () => {
  const text = `CREATE TABLE t AS SELECT 1 AS i; ${'UPDATE t SET i = 3;'.repeat(200)} DELETE FROM t;`
  const countsTwo: Lie = (sql, outcome) =>
    outcome.kind === 'done' && sql.startsWith('DELETE') ? { ...outcome, affected: 2 } : undefined
  const subject = lyingTarget(lyingTarget(two.honest, countsTwo), countsSeven)
  const sides = { reference: two.reference, subject, profile: duckdb }
  const trial = await tryPlan(parseCase(text, 'a.sql').plan, sides, [differential], two.settings)
  const known = new KnownDifferences([accepted(`${COUNT} skeleton=any shows="* became 7 changed"`)])
  const { all } = listCaseDifferences(trial, duckdb, known)
  expect(all.filter((one) => !one.known).map(({ mismatch }) => mismatch.stepIndex)).toEqual([201])
})

test('a write with a wrong count and wrong rows is reported with its rows', {
  tags: 'slow',
}, async () => {
  const text = `
CREATE TABLE t (i INTEGER PRIMARY KEY, v VARCHAR); INSERT INTO t VALUES (1, 'a');
INSERT OR REPLACE INTO t VALUES (1, 'b'); SELECT * FROM t;`
  const subject = mistakenTarget(two.honest, (sql) => sql.replace('OR REPLACE', 'OR IGNORE'))
  const { writes } = await triageText(text, NO_LIE, subject, ORACLES)
  expect(writes).toContainEqual(expect.stringMatching(/t: expected .*, got /))
})
