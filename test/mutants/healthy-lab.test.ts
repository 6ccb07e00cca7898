import { expect, onTestFinished, test } from 'vitest'
import { runBenchCampaign } from '../../bench/mutant-runs/one-campaign.js'
import { openBoth } from '../../bench/sides.js'

/** Each comes from a different workload. */
const CASE_COUNT = 8

test.each(['lab', 'duckdb'])('generated cases find no bug in a healthy %s', async (subject) => {
  const incidents: unknown[] = []
  const opened = await openBoth(subject, { onIncident: (incident) => incidents.push(incident) })
  onTestFinished(() => opened.close())
  const { events, cases } = await runBenchCampaign(opened, {
    seed: 2n,
    cases: CASE_COUNT,
    reduceBudgetMs: 0,
  })
  const findings = events.filter((event) => event.type === 'finding-closed')
  expect(findings.filter(({ blame }) => blame !== 'upstream')).toEqual([])
  // An upstream crash restarts standalone DuckDB.
  if (findings.length === 0) expect(incidents).toEqual([])
  expect(cases).toBe(CASE_COUNT)
})
