import { createHash } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { attachStorm } from '../../../workloads/attach-storm/attach-storm.js'
import { deliveries } from '../../../workloads/deliveries/deliveries.js'
import { protocolStates } from '../../../workloads/protocol-states/protocol-states.js'
import { queries } from '../../../workloads/queries/queries.js'
import { rareStatements } from '../../../workloads/typed-mutations/presets.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { types } from '../../../workloads/types/types.js'
import { EVERYTHING, sampleOf } from './samples.js'

// The only tests that depend on what a seed generates. After changing a generator, update them with
// `npx vitest run test/unit/workloads/plan-hashes -u`.

const PLAN_COUNT = 4
const STEPS_MAX = 60

describe.each([
  typedMutations,
  rareStatements,
  attachStorm,
  deliveries,
  protocolStates,
  queries,
  types,
])('$name', (workload) => {
  test('a seed gives the same plans, byte for byte, on every machine', () => {
    const plans = sampleOf(workload, { ...EVERYTHING, maxSteps: STEPS_MAX }).take(PLAN_COUNT)
    expect(Math.max(...plans.map(({ steps }) => steps.length))).toBeLessThanOrEqual(STEPS_MAX)
    expect(createHash('sha256').update(JSON.stringify(plans)).digest('hex')).toMatchSnapshot()
  })
})
