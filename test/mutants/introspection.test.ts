import fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { contextOf, runBenchCampaign } from '../../bench/mutant-runs/one-campaign.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { parseCase } from '../../src/cases/case-file.js'
import { parseCatalogQuery } from '../../src/core/catalog-query.js'
import { isSuccess } from '../../src/core/outcome.js'
import { type Plan, statementAt } from '../../src/core/plan.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import { planOf } from '../../src/generate/sample.js'
import { caseSeed } from '../../src/generate/seed.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { buildHeadline } from '../../src/report/headline/headline.js'
import { introspection, RECORDINGS } from '../../workloads/introspection/introspection.js'
import { buildSuitePlans } from '../../workloads/introspection/suite-plans.js'

let sides: MutantSides
beforeAll(async () => {
  sides = await MutantSides.open({ nodes: 1 })
})
afterAll(() => sides.close())

async function runPlan(plan: Plan, mutant?: MutantName) {
  return tryPlan(plan, await sides.with(mutant), INVESTIGATION.oracles, INVESTIGATION.settings)
}

/** With seed 1, cases 0, 1 and 2 use psql, pgjdbc and SQLAlchemy. */
async function buildPlan(index: number): Promise<Plan> {
  const context = contextOf(await sides.with(undefined))
  return planOf(introspection, context, caseSeed(1n, introspection.name, index))
}

test('the healthy lab passes the queries that it supports', async () => {
  const supported = new Set<string>()
  for (const index of [0, 1, 2]) {
    const { evidence, verdicts } = await runPlan(await buildPlan(index))
    expect(verdicts.filter(({ verdict }) => verdict.kind !== 'agree')).toEqual([])
    for (const { stepIndex, outcomes } of evidence.subject.records) {
      const query = parseCatalogQuery(statementAt(evidence.plan, stepIndex))
      if (query && outcomes.every(isSuccess)) supported.add(`${query.call} ${query.name}`)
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

test('the healthy lab has no mismatch in the fixed plans', async () => {
  for (const plan of buildSuitePlans(RECORDINGS))
    expect(findFirstMismatch(await runPlan(plan))?.mismatch).toBeUndefined()
})

test('a finding is confirmed, reduced and replayed, and its headline names the call', async () => {
  const mutant = 'catalog-column-missing'
  const whole = await buildPlan(1)
  const { stepIndex = 0 } = findFirstMismatch(await runPlan(whole, mutant))?.mismatch ?? {}
  const plan = { ...whole, steps: whole.steps.slice(0, stepIndex + 1) }
  const { events } = await runBenchCampaign(await sides.opened(mutant), {
    ...{ seed: 1n, cases: 1, maxFindings: 1, confirm: 1, perturbs: false, reduceBudgetMs: 600_000 },
    workloads: [{ ...introspection, plan: () => fc.constant(plan) }],
  })
  const [finding] = events.filter((event) => event.type === 'finding-closed')
  expect(finding).toMatchObject({ status: 'confirmed' })
  expect(finding && buildHeadline(finding)).toMatch(
    /^Missing column in pgjdbc getColumns .+: expected \S+, got none/,
  )
  const { plan: reduced } = parseCase(finding?.case ?? '', 'a.case.sql')
  expect(reduced.steps).toHaveLength(2)
  expect(findFirstMismatch(await runPlan(reduced, mutant))?.oracle.name).toBe('introspection')
  expect(findFirstMismatch(await runPlan(reduced))).toBeUndefined()
})
