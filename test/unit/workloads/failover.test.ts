import { expect, test } from 'vitest'
import { planOf } from '../../../src/generate/sample.js'
import { caseSeed } from '../../../src/generate/seed.js'
import { failover } from '../../../workloads/failover/failover.js'
import { SCHEDULES } from '../../../workloads/failover/schedules.js'

function chosenFor(nodeCount: number): readonly string[] {
  const nodeActions = new Set(['kill', 'wipe', 'drain'] as const)
  const context = { supports: () => true, maxSteps: 60, nodeActions, nodeCount }
  const features = Array.from(
    { length: 60 },
    (_, index) => planOf(failover, context, caseSeed(7n, failover.name, index)).features,
  ).flat()
  return Object.keys(SCHEDULES).filter((name) => features.includes(name))
}

test('no fault that needs a follower is chosen for a single node', () => {
  expect(chosenFor(1)).toEqual(['kill-all', 'rolling-restart', 'cut-connections'])
  expect(chosenFor(3)).toEqual(expect.arrayContaining(['kill-follower', 'rebuild-leader']))
})
