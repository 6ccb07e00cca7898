import { expect, test } from 'vitest'
import { planOf } from '../../../src/generate/sample.js'
import { caseSeed } from '../../../src/generate/seed.js'
import type { NodeAction } from '../../../src/model/node-control.js'
import type { WorkloadContext } from '../../../src/model/workload.js'
import { failover } from '../../../workloads/failover/failover.js'
import { SCHEDULES } from '../../../workloads/failover/schedules.js'

function chosenFor(nodeCount: number, more: Partial<WorkloadContext> = {}): readonly string[] {
  const nodeActions = new Set(['kill', 'wipe', 'drain'] as const)
  const context = { supports: () => true, maxSteps: 60, nodeActions, nodeCount, ...more }
  const features = Array.from(
    { length: 150 },
    (_, index) => planOf(failover, context, caseSeed(7n, failover.name, index)).features,
  ).flat()
  return Object.keys(SCHEDULES).filter((name) => features.includes(name))
}

test('no fault that needs a follower is chosen for a single node', () => {
  expect(chosenFor(1)).toEqual(['kill-all', 'rolling-restart', 'cut-connections'])
  expect(chosenFor(3)).toEqual(expect.arrayContaining(['kill-follower', 'rebuild-leader']))
})

test('a destructive fault needs its command, and corruption of a user cluster must be named too', () => {
  for (const name of [
    'split-brain',
    'rolling-upgrade',
    'corrupt-follower',
    'leader-readiness',
    'backup-restore',
  ]) {
    expect(chosenFor(3)).not.toContain(name)
    expect(() => chosenFor(3, { faults: [name] })).toThrow('is not available for this target')
  }
  const nodeActions = new Set<NodeAction>(['kill', 'start', 'corrupt', 'reseed'])
  expect(chosenFor(3, { nodeActions })).not.toContain('corrupt-follower')
  expect(chosenFor(3, { nodeActions, faults: ['corrupt-follower'] })).toEqual(['corrupt-follower'])
  expect(chosenFor(3, { nodeActions, ownsNodes: true })).toContain('corrupt-follower')
})
