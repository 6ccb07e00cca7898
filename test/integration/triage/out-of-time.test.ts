import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { Ledger, listLogged } from '../../../src/execute/both-sides/ledger.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { Findings } from '../../../src/triage/findings.js'
import { listCaseDifferences } from '../../../src/triage/group/differences.js'
import { lyingTarget, together, wrongCells } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { accepted } from '../../unit/triage/accepted.js'
import { FROM, Recorded } from '../../unit/triage/recorded.js'

const two = twoDuckDBs('late', 1)
const DATES = "SELECT d FROM (VALUES (DATE '2024-01-02')) AS t(d);"

/** Ends a timed run before any triage. Its known difference is for dates in another statement. */
async function endBeforeTriage(...texts: string[]) {
  const lie = together(
    wrongCells('DATE', () => 'not DATE: Jan 2'),
    wrongCells('BOOLEAN', () => null),
  )
  const sides = { reference: two.reference, subject: lyingTarget(two.honest, lie), profile: duckdb }
  const run = (text: string) =>
    tryPlan(parseCase(text, 'a.sql').plan, sides, [differential], two.settings)
  const shows = listCaseDifferences(await run(DATES), duckdb).all[0]?.key.shows
  const entry = accepted(`kind=value skeleton="SELECT VARCHAR::DATE" types="DATE" shows="${shows}"`)
  const record = new Recorded()
  const options = {
    settings: two.settings,
    oracles: [differential],
    known: new KnownDifferences([entry]),
    ledger: new Ledger(),
    isTimed: true,
    confirm: 1,
    reduceBudgetMs: 1,
    nowMs: () => 0,
    signal: new AbortController().signal,
    perturbed: async () => [],
  }
  const findings = new Findings(sides, options, record)
  const observations = []
  for (const text of texts)
    observations.push(...listLogged((await findings.consider(await run(text), FROM)).trial))
  await findings.end()
  return { record, excuses: observations.map(({ excuse }) => excuse?.reason) }
}

test('a mismatch that resembles a known difference is neither a finding nor a pass', async () => {
  const { record, excuses } = await endBeforeTriage(DATES)
  expect(record.findings).toEqual([])
  expect(excuses).toEqual(['undecided'])
})

test('another bug beside it is still a finding', async () => {
  const { record } = await endBeforeTriage(DATES, 'SELECT true AS b;')
  expect(record.findings.map(({ mismatch }) => mismatch.facts?.type)).toEqual(['BOOLEAN'])
})
