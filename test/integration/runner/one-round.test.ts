import { expect, test } from 'vitest'
import type { EventBody, RunEvent } from '../../../src/report/events.js'
import { groupFindings } from '../../../src/report/findings.js'
import { runCampaign } from '../../../src/runner/campaign.js'
import { ORACLES } from '../../../src/runner/registry.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import type { KnownCase } from '../../../src/triage/excuse/known/known-case.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { defineFixedWorkload } from '../../harness/fixed-workload.js'
import { type Lie, lyingTarget, together, wrongCells } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { acceptFinding } from '../../unit/triage/accepted.js'

const two = twoDuckDBs('rounds', 1)

const CASE = `CREATE TABLE t (i INTEGER, s VARCHAR, d DATE);
INSERT INTO t VALUES (1, 'x', DATE '2024-02-29');
SELECT i FROM t;
SELECT s FROM t;
SELECT i, s FROM t;
SELECT d FROM t;`

const wrongInteger = wrongCells('INTEGER', (cell) => `${cell}0`)
const wrongText = wrongCells('VARCHAR', () => 'wrong')

async function run(lie: Lie, known: readonly KnownCase[] = [], text = CASE) {
  const events: EventBody[] = []
  await runCampaign(
    { reference: two.reference, subject: lyingTarget(two.honest, lie), profile: duckdb },
    {
      seed: 1n,
      workloads: [defineFixedWorkload('faults', text)],
      context: { supports: () => true, maxSteps: 10 },
      budget: { cases: 1 },
      known: new KnownDifferences(known),
      pause: async () => undefined,
      settings: two.settings,
      oracles: ORACLES.filter(({ name }) => name === 'differential'),
      confirm: 1,
      // The clock is frozen, so no reduction ends early.
      reduceBudgetMs: 1,
      nowMs: () => 0,
      signal: new AbortController().signal,
      perturbed: async () => [],
    },
    (event) => events.push(event),
  )
  const findings = groupFindings(events as RunEvent[]).findings
  return {
    findings,
    types: findings.map(({ sighting }) => sighting?.types.join()),
    known: events.flatMap((event) => (event.type === 'known-matched' ? [event.name] : [])),
  }
}

test('once all findings are accepted, the next run reports only new bugs', async () => {
  const faulty = together(wrongInteger, wrongText)
  const first = await run(faulty)
  expect(new Set(first.types)).toEqual(new Set(['INTEGER', 'VARCHAR']))
  const known = first.findings.map(acceptFinding)
  const second = await run(faulty, known)
  expect(second.findings).toEqual([])
  expect(second.known.length).toBeGreaterThan(0)
  const wrongDate = wrongCells('DATE', () => '2024-03-01')
  const third = await run(together(faulty, wrongDate), known)
  expect(third.types).toEqual(['DATE'])
})

test('finds a new bug in a statement that has a known difference', async () => {
  const known = (await run(wrongInteger)).findings.map(acceptFinding)
  expect((await run(wrongInteger, known)).findings).toEqual([])
  const both = await run(together(wrongInteger, wrongText), known)
  expect(new Set(both.types)).toEqual(new Set(['VARCHAR']))
})

const unreadable = (type: string) => wrongCells(type, (cell) => `not ${type}: at ${cell}`)
const inCopy =
  (lie: Lie): Lie =>
  (sql, outcome, sent) =>
    sent?.delivery === 'copy' ? lie(sql, outcome) : undefined
const copied = (values: string) => `-- @delivery copy\nSELECT ${values};\n`

test('accepting types that are unreadable in COPY covers any value, but only in COPY', async () => {
  const faulty = together(unreadable('DATE'), unreadable('TIME'))
  const seen = copied("'2000-01-01'::DATE") + copied("'12:00:00'::TIME")
  const known = (await run(inCopy(faulty), [], seen)).findings.map(acceptFinding)
  expect(known).toMatchObject([
    { known: { match: { format: 'copy' } } },
    { known: { match: { format: 'copy' } } },
  ])
  const others = ["'2001-01-01'::DATE", "'13:00:00'::TIME, 1"]
  expect((await run(inCopy(faulty), known, others.map(copied).join(''))).findings).toEqual([])
  const plain = others.map((values) => `SELECT ${values};`).join('\n')
  expect((await run(faulty, known, plain)).types.toSorted()).toEqual(['DATE', 'TIME'])
})

test('accepting a type that is unreadable in a plain result also covers COPY', async () => {
  const value = "'2000-01-01'::DATE"
  const known = (await run(unreadable('DATE'), [], `SELECT ${value};`)).findings.map(acceptFinding)
  expect((await run(unreadable('DATE'), known, copied("'2001-01-01'::DATE"))).findings).toEqual([])
})

test('accepting a finding also covers its original type if the reduced case has a different one', async () => {
  const faulty = together(unreadable('DATE'), unreadable('TIMESTAMP'))
  const { findings, types } = await run(faulty, [], "SELECT 1, DATE '1999-12-31' FROM range(2);")
  expect(types).toEqual(['TIMESTAMP'])
  const again = await run(faulty, findings.map(acceptFinding), "SELECT 2, DATE '1998-01-01';")
  expect(again.findings).toEqual([])
})

test('accepting wrong BC timestamps does not accept every wrong timestamp', async () => {
  const select = (...values: string[]) =>
    values.map((one) => `SELECT '${one}'::TIMESTAMP;`).join('\n')
  const onlyBC = wrongCells('TIMESTAMP', (cell) =>
    cell.includes('BC') ? `not TIMESTAMP: at ${cell}` : cell,
  )
  const known = (await run(onlyBC, [], select('0044-03-15 (BC)'))).findings.map(acceptFinding)
  const both = select('0100-07-12 (BC)', '2024-01-02')
  expect((await run(onlyBC, known, both)).findings).toEqual([])
  expect((await run(unreadable('TIMESTAMP'), known, both)).types).toEqual(['TIMESTAMP'])
})
