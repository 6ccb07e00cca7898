import { describe, expect, test } from 'vitest'
import { statementsOf } from '../../../src/core/plan.js'
import { WORKLOADS } from '../../../src/runner/registry.js'
import { attachStormWithSessions } from '../../../workloads/attach-storm/at-once/concurrent-storm.js'
import { attachStorm } from '../../../workloads/attach-storm/attach-storm.js'
import { deliveries } from '../../../workloads/deliveries/deliveries.js'
import { drivers } from '../../../workloads/drivers/drivers.js'
import { largeResults } from '../../../workloads/large-results/large-results.js'
import { nodePostgres } from '../../../workloads/node-postgres/node-postgres.js'
import { protocolStates } from '../../../workloads/protocol-states/protocol-states.js'
import { queries } from '../../../workloads/queries/queries.js'
import { tenants } from '../../../workloads/tenants/tenants.js'
import { rareStatements, replication } from '../../../workloads/typed-mutations/presets.js'
import { types } from '../../../workloads/types/types.js'
import { testFeatures, testSequentialPlans, testStatementKinds } from './plan-rules.js'
import { EVERYTHING, listSql, sampleOf } from './samples.js'
import { STATEMENT_KINDS } from './statement-kinds.js'

describe.each([rareStatements, attachStorm, deliveries, protocolStates, queries, types])(
  '$name',
  (workload) => testSequentialPlans(workload),
)

describe.each([replication, nodePostgres, drivers, tenants, largeResults])('$name', (workload) =>
  testStatementKinds(workload),
)

test('every workload without concurrent clients has a list of statement kinds', () => {
  const unlisted = WORKLOADS.filter(({ name, programs }) => !programs && !STATEMENT_KINDS[name])
  expect(unlisted.map(({ name }) => name)).toEqual([])
})

test('no outer join runs while IEJoin is forced, because it can crash the server', () => {
  const forced = sampleOf(queries)
    .filter((plan) => /\bJOIN\b/.test(findForced(listSql(plan))))
    .take(8)
    .map((plan) => findForced(listSql(plan)))
  expect(forced.join()).not.toMatch(/\b(?:LEFT|RIGHT|FULL|OUTER) JOIN\b/i)
})

function findForced(texts: readonly string[]): string {
  return /SET merge_join_threshold.*RESET merge_join_threshold/is.exec(texts.join('; '))?.[0] ?? ''
}

describe('large-results', () => {
  testFeatures(largeResults)

  test('only the last statement has a large result', () => {
    const isLarge = (sql: string) => /65\d{3}::BIGINT|1048576/.test(sql)
    for (const plan of sampleOf(largeResults).take(100))
      expect(listSql(plan).findIndex(isLarge)).toBe(plan.steps.length - 1)
  })

  test('without any capability, results are read in text format and without paging', () => {
    const plans = sampleOf(largeResults, { supports: () => false, maxSteps: 60 }).take(20)
    expect(
      plans.flatMap(statementsOf).filter(({ wire }) => wire?.results ?? wire?.fetchRows),
    ).toEqual([])
  })
})

describe('node-postgres', () => {
  const context = { ...EVERYTHING, maxSteps: 30 }
  testFeatures(nodePostgres, context)

  test('plans stay within the step limit', () => {
    for (const { steps } of sampleOf(nodePostgres, context).take(100))
      expect(steps.length).toBeLessThanOrEqual(context.maxSteps)
  })
})

test('a seed gives the same storm, with the requested number of sessions', () => {
  const clients = { writers: undefined, commits: undefined, sessions: 5 }
  const generate = () => sampleOf(attachStormWithSessions, { ...EVERYTHING, clients }).take(30)
  const plans = generate()
  expect(generate()).toEqual(plans)
  expect(new Set(plans.flatMap(({ features }) => features)).size).toBeGreaterThan(1)
  for (const { sessions } of plans)
    expect(sessions.filter(({ name }) => /^s\d/.test(name)).length).toBe(clients.sessions)
})
