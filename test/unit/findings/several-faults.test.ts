import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { KnownDifferences } from '../../../src/findings/accepted/known-differences.js'
import { lookIntoCase } from '../../../src/findings/whole-case.js'
import { statementsOf } from '../../../src/model/plan.js'
import { duckdbGrammar } from '../../../src/targets/duckdb/grammar.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { tryPlan } from '../../../src/trial/trial.js'
import { type Lie, lyingTarget, together, wrongCells } from '../campaign/lying-target.js'
import { twoDuckDBs } from '../campaign/two-duckdbs.js'
import { FROM, Recorded } from './recorded.js'

const two = twoDuckDBs('several')

/** The smallest cases of all that was looked into, and the number of their causes. */
async function lookedInto(text: string, lie: Lie) {
  const sides = { reference: two.reference, subject: lyingTarget(two.honest, lie), profile: duckdb }
  const options = {
    ...{ settings: two.settings, oracles: [differential], known: new KnownDifferences([]) },
    // The clock stands still, so that no reduction ends early.
    ...{ confirm: 1, reduceBudgetMs: 1, nowMs: () => 0 },
    ...{ signal: new AbortController().signal, perturbed: async () => [], grammar: duckdbGrammar },
  }
  const trial = await tryPlan(parseCase(text, 'a.sql').plan, sides, options.oracles, two.settings)
  const record = new Recorded()
  await lookIntoCase(trial, FROM, { sides, options, record })
  const cases = record.findings.map((one) => statementsOf(one.case.plan).map(({ sql }) => sql))
  return { cases: cases.map((texts) => texts.join('; ')), causes: new Set(record.causes).size }
}

/** As a server that cannot send these types, and says nothing. */
const losesRowsOf =
  (...types: readonly string[]): Lie =>
  (_sql, outcome) =>
    outcome.kind === 'rows' &&
    outcome.columns.some(({ type }) => type.kind === 'duckdb' && types.includes(type.name))
      ? { ...outcome, rows: [] }
      : undefined

test('values that a server cannot send are looked into once, whatever their types and queries', async () => {
  const text = `
SELECT '1'::UHUGEINT;
SELECT '101'::BIT;
SELECT i, i::UHUGEINT FROM range(3) AS r(i) WHERE i > 0;
SELECT count(*), '1'::BIT FROM range(3);`
  const { cases } = await lookedInto(text, losesRowsOf('UHUGEINT', 'BIT'))
  expect(cases).toHaveLength(1)
})

test('rows that are lost for another reason are a cause of their own', async () => {
  const text = `
SELECT '1'::UHUGEINT;
SELECT i FROM range(3) AS r(i) GROUP BY i HAVING i > 0;`
  const having: Lie = (sql, outcome) =>
    /HAVING/.test(sql) && outcome.kind === 'rows' ? { ...outcome, rows: [] } : undefined
  const { cases, causes } = await lookedInto(text, together(losesRowsOf('UHUGEINT'), having))
  expect(causes).toBe(2)
  expect(cases.filter((sql) => sql.includes('HAVING'))).toHaveLength(1)
})

test('a value that is wrong by itself is not looked into again inside of a list', async () => {
  const late = (cell: string) => cell.replace('2024', '2025')
  const lie = together(wrongCells('DATE', late), wrongCells('DATE[]', late))
  const { cases } = await lookedInto("SELECT DATE '2024-01-02'; SELECT [DATE '2024-01-02'];", lie)
  expect(cases).toHaveLength(1)
})

test('a wrong tag of every CREATE TABLE does not keep the table of another finding large', async () => {
  const text = `
CREATE TABLE t (a INTEGER PRIMARY KEY, b VARCHAR, c DATE);
INSERT INTO t (a) VALUES (1), (2);`
  const lie: Lie = (sql, outcome) => {
    if (outcome.kind !== 'done') return undefined
    return /^CREATE/.test(sql) ? { ...outcome, tag: 'UPDATE' } : { ...outcome, affected: 7 }
  }
  const { cases } = await lookedInto(text, lie)
  expect(cases).toHaveLength(2)
  expect(cases.join()).not.toMatch(/PRIMARY|VARCHAR|DATE/)
})

test('types whose values lose the same part are one cause, and another loss is a second', async () => {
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
  const { cases, causes } = await lookedInto(text, lie)
  expect([cases.length, causes]).toEqual([2, 2])
})

test('a smallest case lists only what the case has made, because any two servers differ in the rest', async () => {
  const text = `
CREATE TABLE t (i INTEGER);
SELECT table_name FROM information_schema.tables WHERE table_schema = '\${schema}';`
  const listsNothing: Lie = (sql, outcome) =>
    /information_schema/.test(sql) && outcome.kind === 'rows' ? { ...outcome, rows: [] } : undefined
  const { cases } = await lookedInto(text, listsNothing)
  expect(cases).toEqual([expect.stringMatching(/information_schema.*\$\{schema\}/)])
})
