import { describe } from 'vitest'
import { attachStorm } from '../../../workloads/attach-storm/attach-storm.js'
import { deliveries } from '../../../workloads/deliveries/deliveries.js'
import { largeResults } from '../../../workloads/large-results/large-results.js'
import { protocolStates } from '../../../workloads/protocol-states/protocol-states.js'
import { queries } from '../../../workloads/queries/queries.js'
import { largeWrites, rareStatements } from '../../../workloads/typed-mutations/presets.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { types } from '../../../workloads/types/types.js'
import { POSTGRES, sampleOf } from '../../unit/workloads/samples.js'
import { Runs, testOutcomes, testRuns, testSuccess } from './plan-runs.js'

// A few plans of each workload. many-plans.test.ts runs more.

describe.each([typedMutations, rareStatements, attachStorm, deliveries, protocolStates, queries])(
  '$name',
  (workload) => testRuns(new Runs(sampleOf(workload)), 3, 1),
)

describe('types', () => testRuns(new Runs(sampleOf(types)), 1, 1))

describe('typed-mutations for PostgreSQL', () =>
  testOutcomes(new Runs(sampleOf(typedMutations, POSTGRES)), 2))

describe.each([largeResults, largeWrites])('$name', (workload) =>
  testSuccess(new Runs(sampleOf(workload)), 1),
)
