import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { triageCase } from '../../../src/triage/whole-case.js'
import { type Lie, lyingTarget, together, wrongCells } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { FROM, Recorded } from '../../unit/triage/recorded.js'

const two = twoDuckDBs('hangs', 1)
const SILENT: Outcome = { kind: 'unknown', reason: 'timeout', detail: 'no answer' }

async function findingsOf(text: string, lie: Lie, reduceBudgetMs = 0) {
  const still = { nowMs: () => 0, signal: new AbortController().signal }
  const subject = lyingTarget(two.honest, lie)
  const sides = { reference: two.reference, subject, profile: duckdb }
  const [oracles, known, record] = [[differential], new KnownDifferences([]), new Recorded()]
  const how = { settings: two.settings, confirm: 3, reduceBudgetMs, perturbed: async () => [] }
  const trial = await tryPlan(parseCase(text, 'a.sql').plan, sides, oracles, two.settings)
  await triageCase(trial, FROM, { sides, record, options: { ...still, ...how, oracles, known } })
  return record.findings
}

function hangsAt(isMeant: (count: number) => boolean): Lie {
  let count = 0
  return () => (isMeant(++count) ? SILENT : undefined)
}

test('a hang in every other run does not make a wrong value flaky', async () => {
  const lie = together(
    wrongCells('DOUBLE', () => '7'),
    hangsAt((count) => count % 2 === 0),
  )
  expect(await findingsOf('SELECT 1.5::DOUBLE;', lie)).toMatchObject([{ seen: 3, of: 3 }])
})

test('a run that hangs on both attempts does not count toward confirming a wrong value', async () => {
  const lie = together(
    wrongCells('DOUBLE', () => '7'),
    hangsAt((count) => count === 3 || count === 4),
  )
  expect(await findingsOf('SELECT 1.5::DOUBLE;', lie)).toMatchObject([
    { status: 'confirmed', seen: 2, of: 2 },
  ])
})

test('the third hang that does not reproduce counts as a finding', async () => {
  const texts = ['SELECT 1', "SELECT 'a'", 'SELECT NULL']
  const times = new Map<string, number>()
  // The first run has all statements. Each further part begins one later, and its first statement hangs once.
  const lie: Lie = (sql) => {
    times.set(sql, (times.get(sql) ?? 0) + 1)
    return times.get(sql) === texts.indexOf(sql) + 1 ? SILENT : undefined
  }
  const found = await findingsOf(texts.join(';\n'), lie)
  expect(found.map((one) => one.observed)).toEqual([
    undefined,
    undefined,
    expect.stringContaining('3 times in this run'),
  ])
})

test.each([
  ['is not confirmed', [1, 12]],
  ['is confirmed by chance', [1, 2, 12]],
  ['comes at the first SELECT 1, too', [1, 2, 3]],
  ['is not confirmed and comes twice at SELECT 1', [1, 5, 6]],
])(
  'an intermittent hang of any query, which %s, is flaky and not blamed on a value',
  async (_, counts) => {
    const text = 'SELECT i::DOUBLE FROM range(30) AS r(i);'
    const found = await findingsOf(
      text,
      hangsAt((count) => counts.includes(count)),
      1,
    )
    const steps = [{ statement: { sql: 'SELECT 1' } }]
    expect(found).toMatchObject([{ status: 'flaky', case: { plan: { steps } } }])
  },
)

test('a candidate that hangs by chance does not change the minimal case', async () => {
  const wrong: Lie = (sql, outcome) =>
    sql.includes('abs') && outcome.kind === 'rows' ? { ...outcome, rows: [] } : undefined
  const lie = together(
    wrong,
    hangsAt((count) => count % 2 === 0),
  )
  const text = 'SELECT 1, 2, abs(3), 4, 5;'
  const [[calm], [hung]] = [await findingsOf(text, wrong, 1), await findingsOf(text, lie, 1)]
  expect(hung?.reduction).toEqual(calm?.reduction)
  expect(calm?.reduction?.minimal).toBe(true)
})
