import { expect, onTestFinished, test } from 'vitest'
import { contextOf } from '../../bench/mutant-runs/one-campaign.js'
import { INVESTIGATION, openBoth } from '../../bench/sides.js'
import type { MutantName } from '../../src/faults/mutants.js'
import { planOf } from '../../src/generate/sample.js'
import type { Plan } from '../../src/model/plan.js'
import { PROGRAMS } from '../../src/runner/registry.js'
import { type Sides, tryPlan } from '../../src/trial/trial.js'
import { failover } from '../../workloads/failover/failover.js'

const ORACLES = INVESTIGATION.oracles.filter(({ name }) =>
  ['cluster-guarantees', 'acknowledged-writes', 'failover'].includes(name),
)

async function openLab(mutant?: MutantName): Promise<Sides> {
  const opened = await openBoth(mutant === undefined ? 'lab' : `lab:mutant=${mutant}`, {
    reference: 'none',
  })
  onTestFinished(() => opened.close())
  return opened.sides
}

/** Returns a short plan in which three clients, one on each node, send small writes during this fault. */
function buildPlan(fault: string, sides: Sides): Plan {
  const context = {
    ...contextOf(sides),
    faults: [fault],
    clients: { writers: 3, commits: undefined },
  }
  for (let seed = 0n; ; seed += 1n) {
    const plan = planOf(failover, context, seed)
    if (!plan.clients?.some(({ program }) => program === 'burst-writer')) continue
    // Watchers cost time, and no verdict here depends on them.
    const needed = plan.clients.filter(({ program }) => program !== 'burst-watcher')
    const clients = needed.map((client) =>
      client.program === 'faults'
        ? { ...client, args: { ...(client.args as object), before: 40, between: 10 } }
        : client,
    )
    return { ...plan, clients }
  }
}

/** Returns each oracle's mismatch code, or the kind of its verdict. */
async function judge(fault: string, sides: Sides): Promise<Record<string, string | undefined>> {
  const settings = { ...INVESTIGATION.settings, programs: PROGRAMS }
  const { verdicts } = await tryPlan(buildPlan(fault, sides), sides, ORACLES, settings)
  return Object.fromEntries(
    verdicts.map(({ oracle, verdict }) => [
      oracle.name,
      verdict.kind === 'mismatch' ? verdict.code : verdict.kind,
    ]),
  )
}

const GUARANTEES = [
  ['leader-in-minority', 'minority-acknowledges', 'minority-write'],
  ['split-brain', 'isolated-leader-writes', 'minority-write'],
  ['corrupt-follower', 'damaged-log-served', 'damaged-node-serves'],
  ['readiness', 'always-ready', 'ready-node-unavailable'],
  ['leader-readiness', 'isolated-leader-ready', 'ready-node-unavailable'],
  ['backup-restore', 'backup-misses-writes', 'wrong-backup'],
] as const

test.each(GUARANTEES)('%s detects %s', async (fault, mutant, code) => {
  expect((await judge(fault, await openLab(mutant)))['cluster-guarantees']).toBe(code)
})

test('rolling-upgrade detects mixed-versions-skip-entry', async () => {
  const verdicts = await judge('rolling-upgrade', await openLab('mixed-versions-skip-entry'))
  expect(['agree', 'inconclusive', undefined]).not.toContain(verdicts['acknowledged-writes'])
})

test('kill-leader detects slow-election', async () => {
  const verdicts = await judge('kill-leader', await openLab('slow-election'))
  expect(verdicts.failover).toBe('writes-resume-late')
})

test('a healthy lab passes every scenario, and is healthy afterward', async () => {
  const sides = await openLab()
  for (const fault of [...GUARANTEES.map(([name]) => name), 'rolling-upgrade']) {
    // On a slow machine, `failover` is inconclusive if no write was acknowledged just before a fault.
    const { failover: availability, ...verdicts } = await judge(fault, sides)
    expect(['agree', 'inconclusive'], fault).toContain(availability)
    expect(new Set(Object.values(verdicts)), fault).toEqual(new Set(['agree']))
    expect('cluster-guarantees' in verdicts, fault).toBe(fault !== 'rolling-upgrade')
  }
  expect(await sides.subject.control?.whyUnhealthy()).toBeUndefined()
})
