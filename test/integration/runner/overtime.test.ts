import { expect, test } from 'vitest'
import type { RunEvent } from '../../../src/report/events.js'
import { groupFindings, isCounted } from '../../../src/report/findings.js'
import { runCampaign } from '../../../src/runner/campaign.js'
import { selectOracles } from '../../../src/runner/registry.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { defineFixedWorkload } from '../../harness/fixed-workload.js'
import { lyingTarget, together, wrongCells } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('overtime', 1)

const DURATION_MS = 60_000
const CASE = "SELECT 1 + 1;\nSELECT upper('a');\nSELECT DATE '2024-02-29';\nSELECT true AS last;"
const LIES = together(
  wrongCells('INTEGER', (cell) => `${cell}0`),
  wrongCells('VARCHAR', () => 'wrong'),
  wrongCells('DATE', () => '2024-03-01'),
)

/** The clock stands still, except that the first case ends at `endMs`. */
async function run(endMs: number, hasOvertime: boolean) {
  let nowMs = 0
  const subject = lyingTarget(two.honest, (sql, ...rest) => {
    if (sql.includes('last')) nowMs = endMs
    return LIES(sql, ...rest)
  })
  const events: RunEvent[] = []
  await runCampaign(
    { reference: two.reference, subject, profile: duckdb },
    {
      seed: 1n,
      workloads: [defineFixedWorkload('fixed', CASE)],
      context: { supports: () => true, maxSteps: 10 },
      budget: { durationMs: DURATION_MS },
      allowOvertime: hasOvertime ? () => undefined : undefined,
      pause: async () => undefined,
      settings: two.settings,
      oracles: selectOracles(['differential']),
      confirm: 1,
      reduceBudgetMs: 20_000,
      nowMs: () => nowMs,
      signal: new AbortController().signal,
      perturbed: async () => [],
    },
    (event) => events.push(event as RunEvent),
  )
  return groupFindings(events)
    .findings.filter(isCounted)
    .map(({ status, reduced }) => (reduced ? 'reduced' : status))
    .sort()
}

test('overtime confirms and reduces the findings of a run with the default duration', async () => {
  expect(await run(DURATION_MS, true)).toEqual(['reduced', 'reduced', 'reduced'])
})

test('late in the overtime, findings are still confirmed, but not reduced', async () => {
  expect(await run(DURATION_MS + 30_000, true)).toEqual(['confirmed', 'confirmed', 'confirmed'])
})

test('with --duration, only the finding that decides the verdict is confirmed after the limit', async () => {
  expect(await run(DURATION_MS, false)).toEqual(['confirmed', 'unconfirmed', 'unconfirmed'])
})
