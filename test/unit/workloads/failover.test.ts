import { expect, test } from 'vitest'
import type { Request } from '../../../src/core/client.js'
import type { NodeAction } from '../../../src/core/node-control.js'
import type { Outcome } from '../../../src/core/outcome.js'
import type { WorkloadContext } from '../../../src/core/workload.js'
import { planOf } from '../../../src/generate/sample.js'
import { caseSeed } from '../../../src/generate/seed.js'
import { failover } from '../../../workloads/failover/failover.js'
import { newPin } from '../../../workloads/failover/pinned-writer.js'
import { SCHEDULES } from '../../../workloads/failover/schedules.js'

function chosenFor(nodeCount: number, more: Partial<WorkloadContext> = {}): readonly string[] {
  const nodeActions = new Set(['kill', 'wipe', 'drain'] as const)
  const context = { supports: () => true, maxSteps: 60, nodeActions, nodeCount, ...more }
  const features = Array.from(
    { length: 400 },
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

test('an unavailable fault names the commands that it needs', () => {
  expect(() => chosenFor(3, { faults: ['readiness'] })).toThrow(
    expect.objectContaining({ hint: expect.stringContaining('it needs "ready" in') }),
  )
})

test.each([
  [true, ['kill', 'wipe']],
  [false, ['kill']],
])('a leader is wiped only if another node accepts writes: %s', (hasSuccessor, expected) => {
  const actions: string[] = []
  const respond = (request: Request): Outcome => {
    if (request.kind === 'act') actions.push(request.action)
    if (request.kind === 'nodes') return { kind: 'rows', columns: [], rows: [['n1', 'leader']] }
    const isStalled = request.kind === 'until' && actions.length > 0 && !hasSuccessor
    return isStalled || request.kind === 'retry'
      ? { kind: 'error', errorClass: 'other', message: 'too late' }
      : { kind: 'done', affected: undefined }
  }
  const call = { before: 1, between: 1, damage: 'corrupt-log', pin: newPin() } as const
  const routine = SCHEDULES['rebuild-leader'].run(call)
  for (let next = routine.next(); !next.done;)
    next = routine.next({ outcomes: [respond(next.value)], status: undefined })
  expect(actions).toEqual(expected)
})

test('leader-readiness waits for a former leader that restarts, and then reads from it', () => {
  const done = { kind: 'done', affected: undefined } as const
  const refused = { kind: 'error', errorClass: 'other', message: 'shutting down' } as const
  let [leader, refusals] = ['n1', 0]
  const leadersAtReads: string[] = []
  const respond = (request: Request): Outcome => {
    if (request.kind === 'act') [leader, refusals] = ['n2', 9]
    if (request.kind === 'send') leadersAtReads.push(leader)
    if (request.kind === 'nodes') return { kind: 'rows', columns: [], rows: [[leader, 'leader']] }
    return ['ready', 'open'].includes(request.kind) && refusals-- > 0 ? refused : done
  }
  const routine = SCHEDULES['leader-readiness'].run({
    before: 1,
    between: 1,
    damage: 'corrupt-log',
    pin: newPin(),
  })
  for (let next = routine.next(); !next.done;)
    next = routine.next({ outcomes: [respond(next.value)], status: undefined })
  expect(leadersAtReads).toEqual(['n1', 'n2'])
})
