import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { runBenchCampaign } from '../../bench/mutant-runs/one-campaign.js'
import { openBoth } from '../../bench/sides.js'
import { MUTANTS } from '../../src/mutants/mutants.js'
import { expectDetected } from './found.js'
import { KnownCases } from './known-cases.js'
import { PLACES } from './places.js'

/** One case for each workload. */
const CLEAN_CASES = 8

/** Mutant areas that other test files cover. */
const OWN_TESTS: ReadonlySet<string> = new Set([
  'values',
  'session',
  'tenant',
  'writes',
  'isolation',
  'catalog',
  'endpoint',
  'intermittent',
  'replication',
  'recovery',
  'fault-steps',
  'robustness',
])
const OTHERS = MUTANTS.filter(({ area }) => !OWN_TESTS.has(area))

describe('the built-in workloads', () => {
  let sides: MutantSides
  let cases: KnownCases
  beforeAll(async () => {
    sides = await MutantSides.open({ nodes: 1 })
    cases = new KnownCases(sides)
  })
  afterAll(() => sides.close())

  test.each(OTHERS)('find $name: $summary', async ({ name }) => {
    await expectDetected(name, { cases, sides })
  })

  test('find nothing in the same cases without a mutant', async () => {
    const places = new Map(OTHERS.map(({ name }) => [JSON.stringify(PLACES.get(name)), name]))
    for (const name of places.values()) {
      const place = PLACES.get(name)
      if (place) expect(await cases.mismatchIn(place), JSON.stringify(place)).toBeUndefined()
    }
  })
})

test.each(['lab', 'duckdb'])('%s without a mutant is not flagged', async (subject) => {
  const incidents: unknown[] = []
  const opened = await openBoth(subject, { onIncident: (incident) => incidents.push(incident) })
  onTestFinished(() => opened.close())
  const { events, cases } = await runBenchCampaign(opened, {
    seed: 2n,
    cases: CLEAN_CASES,
    reduceBudgetMs: 0,
  })
  const findings = events.filter((event) => event.type === 'finding-closed')
  expect(findings.filter(({ blame }) => blame !== 'upstream')).toEqual([])
  // An upstream crash restarts standalone DuckDB.
  if (findings.length === 0) expect(incidents).toEqual([])
  expect(cases).toBe(CLEAN_CASES)
})
