import { expect, test } from 'vitest'
import {
  countStatements,
  generateCases,
  listFixedCases,
} from '../../../../../src/commands/check/expectations/suite/generate-cases.js'
import { STEPS_MAX } from '../../../../../src/commands/run/run.js'
import { listCombinations } from '../../../../../src/core/plan.js'
import type { Capability } from '../../../../../src/core/profile.js'
import { dropUselessLists, getCaseList } from '../../../../../src/generate/combinations/sequence.js'
import { WORKLOADS } from '../../../../../src/runner/registry.js'
import { MAIN_WORKLOADS } from '../../../../../src/runner/tracks.js'
import { DRIVERS } from '../../../../../workloads/drivers/recordings.js'
import { listExtremeSizes } from '../../../../unit/workloads/sizes.js'

const NEEDS_SETUP: readonly Capability[] = ['replicas', 'second-login', 'ducklake-client']

test('the default suite gives the main workloads half of its statements, and connects as every driver', () => {
  const supports = (one: Capability): boolean => !NEEDS_SETUP.includes(one)
  const context = { supports, maxSteps: STEPS_MAX }
  const cases = dropUselessLists(WORKLOADS)
    .filter(({ requires }) => requires.every(supports))
    .flatMap((workload) => generateCases(workload, { seed: 1n, context }))
  const count = (some: typeof cases): number =>
    some.reduce((sum, one) => sum + countStatements(one), 0)
  const main = cases.filter(({ id }) => MAIN_WORKLOADS.includes(id.workload))
  expect(count(main) / count(cases)).toBeGreaterThanOrEqual(0.5)
  const queries = cases.filter(({ plan }) => /^(?:clauses|keywords)$/.test(plan.features.join()))
  expect(count(queries)).toBeLessThan(450)
  expect(count(cases) - count(queries)).toBeLessThan(7500)
  const basics = dropUselessLists(WORKLOADS).flatMap((one) => getCaseList(one, context).basics)
  const listed = cases.map(({ plan }) => plan).filter((plan) => listCombinations(plan).size > 0)
  expect(basics.filter((plan) => !listed.some(({ steps }) => steps === plan.steps))).toEqual([])
  expect(listed.length).toBeGreaterThan(basics.length)
  const fixed = dropUselessLists(WORKLOADS).flatMap((one) =>
    listFixedCases(one, { seed: 1n, context }),
  )
  expect(cases.map(({ name }) => name)).toEqual(
    expect.arrayContaining(fixed.map(({ name }) => name)),
  )
  const drivers = cases.flatMap(({ plan }) =>
    plan.sessions.map(({ driver }) => driver?.name.split(' ')[0]),
  )
  expect(drivers).toEqual(expect.arrayContaining([...DRIVERS]))
  expect(new Set(cases.map(({ name }) => name)).size).toBe(cases.length)
  expect(cases.flatMap(({ plan }) => listExtremeSizes(plan))).toEqual([])
})
