import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { runBenchCampaign } from '../../bench/mutant-runs/one-campaign.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { parseCase } from '../../src/cases/case-file.js'
import { parseCatalogQuery } from '../../src/core/catalog-query.js'
import { isSuccess } from '../../src/core/outcome.js'
import { type Plan, statementAt } from '../../src/core/plan.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { buildTitle } from '../../src/report/headline/headline.js'
import { RECORDINGS } from '../../workloads/introspection/introspection.js'
import { buildSuitePlans } from '../../workloads/introspection/suite-plans.js'
import { defineFixedWorkload } from '../harness/fixed-workload.js'
import { readStoredCase } from './stored-case.js'

let sides: MutantSides
beforeAll(async () => {
  sides = await MutantSides.open({ nodes: 1 })
})
afterAll(() => sides.close())

async function runPlan(plan: Plan, mutant?: MutantName) {
  return tryPlan(plan, await sides.with(mutant), INVESTIGATION.oracles, INVESTIGATION.settings)
}

const CLIENT_CALL = /^(?:psql|pgjdbc|SQLAlchemy) /

test('the healthy lab passes the queries that it supports', async () => {
  const supported = new Set<string>()
  for (const plan of buildSuitePlans(RECORDINGS)) {
    const { evidence, verdicts } = await runPlan(plan)
    expect(verdicts.filter(({ verdict }) => verdict.kind !== 'agree')).toEqual([])
    for (const { stepIndex, outcomes } of evidence.subject.records) {
      const query = parseCatalogQuery(statementAt(evidence.plan, stepIndex))
      if (query && CLIENT_CALL.test(query.call) && outcomes.every(isSuccess))
        supported.add(`${query.call} ${query.name}`)
    }
  }
  expect([...supported].sort()).toEqual([
    'SQLAlchemy get_indexes oid',
    'SQLAlchemy get_pk_constraint oid',
    'SQLAlchemy get_table_names tables',
    'SQLAlchemy get_view_names views',
    'pgjdbc getColumns columns',
  ])
})

test('a finding is confirmed, reduced and replayed, and its headline names the call', async () => {
  const mutant = 'catalog-column-missing'
  const text = readStoredCase(mutant).text.replace(
    'CREATE TABLE',
    'CREATE TABLE other (n INTEGER);\n$&',
  )
  const { events } = await runBenchCampaign(await sides.opened(mutant), {
    seed: 1n,
    cases: 1,
    maxFindings: 1,
    confirm: 1,
    perturbs: false,
    reduceBudgetMs: 600_000,
    workloads: [defineFixedWorkload('introspection', text)],
  })
  const [finding] = events.filter((event) => event.type === 'finding-closed')
  expect(finding).toMatchObject({ status: 'confirmed' })
  expect(finding && buildTitle(finding)).toMatch(
    /^Missing column in pgjdbc getColumns .+: expected \S+, got none/,
  )
  const { plan: reduced } = parseCase(finding?.case ?? '', 'a.case.sql')
  expect(reduced.steps).toHaveLength(2)
  expect(findFirstMismatch(await runPlan(reduced, mutant))?.oracle.name).toBe('introspection')
  expect(findFirstMismatch(await runPlan(reduced))).toBeUndefined()
})
