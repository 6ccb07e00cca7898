import { describe } from 'vitest'
import { largeWrites, rareStatements } from '../../../workloads/typed-mutations/presets.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { POSTGRES, sampleOf } from '../../unit/workloads/samples.js'
import { Runs, testOutcomes, testRuns, testSuccess } from './plan-runs.js'

describe.each([typedMutations, rareStatements])('$name', (workload) =>
  testRuns(new Runs(sampleOf(workload)), 10, 4),
)

describe('typed-mutations for PostgreSQL', () =>
  testOutcomes(new Runs(sampleOf(typedMutations, POSTGRES)), 10))

describe.each(['returning', 'on-conflict'])('typed-mutations without %s', (missing) => {
  const context = { supports: (one: string) => one !== missing, maxSteps: 100 }
  testOutcomes(new Runs(sampleOf(typedMutations, context)), 6)
})

describe('large-writes', () => testSuccess(new Runs(sampleOf(largeWrites)), 5))
