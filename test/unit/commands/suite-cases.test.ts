import { expect, test } from 'vitest'
import { generateCases } from '../../../src/commands/check/expectations/suite/generate-cases.js'
import { dropUselessLists } from '../../../src/generate/combinations/sequence.js'
import { WORKLOADS } from '../../../src/runner/registry.js'
import { EVERYTHING } from '../workloads/samples.js'

test('a default suite has a large write, although the basics of sizes belong to typed-mutations', () => {
  const cases = dropUselessLists(WORKLOADS)
    .filter(({ name }) => name === 'large-writes')
    .flatMap((workload) => generateCases(workload, { seed: 1n, context: EVERYTHING }))
  expect(cases.map(({ name }) => name)).toEqual(['large-writes/000'])
})
