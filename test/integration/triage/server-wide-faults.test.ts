import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { readKnownLine } from '../../../src/cases/known-header.js'
import { DIAGNOSES } from '../../../src/core/diagnosis.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { type Lie, mistakenTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { accepted } from '../../unit/triage/accepted.js'
import { createTriage } from '../../unit/triage/create-triage.js'

const two = twoDuckDBs('batch', 1)
const triageText = createTriage(two)

const ORACLES = [differential, state]

const accepting = (cause: string) =>
  new KnownDifferences([accepted(`kind=value skeleton="SELECT 0" cause="${cause}"`)])

const TEXT = `-- @batch
CREATE TABLE a (i INTEGER); CREATE TABLE b (i INTEGER)
-- @end
SELECT count(*) FROM b;
SELECT abs(1) FROM a;`

const onlyFirst = () => mistakenTarget(two.honest, (sql) => sql.replace(/;.*/s, ''))

test('a table that is missing because the server skipped its statement is not a separate finding', async () => {
  const { cases, seen } = await triageText(TEXT, () => undefined, onlyFirst())
  expect([cases.length, seen.length]).toEqual([1, 1])
})

test.each(['abs(', 'count('])('a second bug, at %s), is still a finding', async (word) => {
  const lie: Lie = (sql, { kind }) =>
    sql.includes(word) && kind === 'rows'
      ? { kind: 'error', errorClass: 'parser', message: 'no' }
      : undefined
  const { cases, causes } = await triageText(TEXT, lie, onlyFirst())
  expect([causes, cases[1]]).toEqual([2, expect.stringContaining(word)])
})

const WRITES = `CREATE TABLE t (i INTEGER);
-- @batch
INSERT INTO t VALUES (1); INSERT INTO t VALUES (2)
-- @end
SELECT * FROM t;
SELECT sum(i) FROM t;
CREATE TABLE u (i INTEGER);
INSERT INTO u VALUES (555);
SELECT i FROM u;`

const honestly = () => undefined

test.each([
  [DIAGNOSES.onlyFirst, /;.*/s],
  [DIAGNOSES.onlyLast, /^.*;(?=\s*\S)/s],
])('"%s" is diagnosed, and can be marked as known for every case', async (cause, dropped) => {
  const subject = mistakenTarget(two.honest, (sql) => sql.replace(dropped, ''))
  const { causes, diagnoses } = await triageText(WRITES, honestly, subject, ORACLES)
  expect([causes, diagnoses]).toEqual([1, [cause]])
  const again = await triageText(WRITES, honestly, subject, ORACLES, accepting(cause))
  expect([again.cases, again.accepted]).toEqual([[], ['accepted']])
})

test('a lost INSERT is a separate finding, even if skipped batch statements are a known difference', async () => {
  const subject = mistakenTarget(onlyFirst(), (sql) =>
    sql.replace('VALUES (555)', 'SELECT 555 LIMIT 0'),
  )
  const counts: Lie = (sql, outcome) =>
    sql.includes('(555)') && outcome.kind === 'done' ? { ...outcome, affected: 1 } : undefined
  expect((await triageText(WRITES, counts, subject, ORACLES)).causes).toBe(2)
  const { cases } = await triageText(
    WRITES,
    counts,
    subject,
    ORACLES,
    accepting(DIAGNOSES.onlyFirst),
  )
  expect(cases).toEqual([expect.stringContaining('(555)')])
})

test('an accepted BEGIN without effect covers several transactions and the end state', async () => {
  const subject = mistakenTarget(two.honest, (sql) =>
    sql.replace(/^(?:BEGIN|ROLLBACK)/, 'RESET VARIABLE x'),
  )
  const tagged: Lie = (sql) =>
    /^(?:BEGIN|ROLLBACK)/.test(sql) ? { kind: 'done', affected: undefined, tag: sql } : undefined
  const rolledBack = 'BEGIN; INSERT INTO t VALUES (1); ROLLBACK; SELECT sum(i) FROM t;'
  const text = `CREATE TABLE t (i INTEGER); ${rolledBack.repeat(3)}`
  const known = accepting('an earlier BEGIN has no effect')
  const found = await triageText(text, tagged, subject, ORACLES, known)
  expect([found.cases, found.accepted, found.ways]).toEqual([[], ['accepted'], 1])
})

test('the hint for a misspelled cause mentions the cause', () => {
  const line = '-- match: kind=value skeleton="SELECT 0" cause="an earlier SET has no efect"'
  expect(readKnownLine(line)).toEqual({ write: expect.stringContaining('the cause exactly') })
})

test.each(['table not found', 'panic: nil pointer'])(
  'XX000 is found for both errors, the second with "%s"',
  async (message) => {
    const lie: Lie = (sql, outcome) => {
      if (outcome.kind !== 'error') return undefined
      const own = sql.startsWith('DELETE') && ({ errorClass: 'internal', message } as const)
      return { ...outcome, sqlstate: 'XX000', ...own }
    }
    expect((await triageText('SELECT x; DELETE FROM missing;', lie)).causes).toBe(2)
  },
)
