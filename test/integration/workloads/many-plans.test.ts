import { describe } from 'vitest'
import { attachStorm } from '../../../workloads/attach-storm/attach-storm.js'
import { deliveries } from '../../../workloads/deliveries/deliveries.js'
import { largeResults } from '../../../workloads/large-results/large-results.js'
import { protocolStates } from '../../../workloads/protocol-states/protocol-states.js'
import { queries } from '../../../workloads/queries/queries.js'
import { types } from '../../../workloads/types/types.js'
import { sampleOf } from '../../unit/workloads/samples.js'
import { Runs, testRuns, testSuccess } from './plan-runs.js'

describe.each([attachStorm, deliveries, protocolStates, queries])('$name', (workload) =>
  testRuns(new Runs(sampleOf(workload)), 10, 4),
)

describe('types', () => testRuns(new Runs(sampleOf(types)), 5, 2))

describe('large-results', () => testSuccess(new Runs(sampleOf(largeResults)), 4))
