import { expect, onTestFinished, test } from 'vitest'
import { contextOf } from '../../bench/mutant-runs/one-campaign.js'
import { INVESTIGATION, openBoth } from '../../bench/sides.js'
import type { Damage } from '../../src/core/node-control.js'
import type { Plan } from '../../src/core/plan.js'
import { mismatchesIn } from '../../src/core/verdict.js'
import type { Workload } from '../../src/core/workload.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { planOf } from '../../src/generate/sample.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { buildCaseFinishedEvent } from '../../src/runner/events/case-events.js'
import { failover, generateSingleFault } from '../../workloads/failover/failover.js'
import { PROGRAMS } from './programs.js'

const ORACLES = INVESTIGATION.oracles.filter(({ name }) =>
  ['cluster-guarantees', 'acknowledged-writes', 'failover'].includes(name),
)

/** At least one plan in three has small writes. */
const SEEDS_MAX = 100n

async function openLab(mutant?: MutantName): Promise<Sides> {
  const opened = await openBoth(mutant === undefined ? 'lab' : `lab:mutant=${mutant}`, {
    reference: 'none',
  })
  onTestFinished(() => opened.close())
  return opened.sides
}

/** Returns a short plan in which three clients, one on each node, send small writes during this fault. */
function buildPlan(fault: string, sides: Sides, damage: Damage): Plan {
  const context = {
    ...contextOf(sides),
    clients: { writers: 3, commits: undefined },
  }
  const single: Workload = { ...failover, plan: (given) => generateSingleFault([fault], given) }
  for (let seed = 0n; seed < SEEDS_MAX; seed += 1n) {
    const plan = planOf(single, context, seed)
    if (!plan.clients?.some(({ program }) => program === 'burst-writer')) continue
    // Watchers cost time, and no verdict here depends on them.
    const needed = plan.clients.filter(({ program }) => program !== 'burst-watcher')
    const clients = needed.map((client) =>
      client.program === 'faults'
        ? { ...client, args: { ...(client.args as object), before: 40, between: 10, damage } }
        : client,
    )
    return { ...plan, clients }
  }
  throw new Error(`none of the first ${SEEDS_MAX} plans for ${fault} has a burst-writer`)
}

/** Returns each oracle's mismatch code, or the kind of its verdict. */
async function judge(
  fault: string,
  sides: Sides,
  damage: Damage = 'corrupt-log',
): Promise<Record<string, string | undefined>> {
  const settings = { ...INVESTIGATION.settings, programs: PROGRAMS }
  const trial = await tryPlan(buildPlan(fault, sides, damage), sides, ORACLES, settings)
  const { verdicts } = trial
  const id = { workload: 'failover', index: 0, seed: '0' }
  const { hasWrongData } = buildCaseFinishedEvent(id, trial, { elapsedMs: 0, newFeatures: [] })
  const found = verdicts.flatMap(({ verdict }) => mismatchesIn(verdict))
  // The report must not say "none lost" beside such a finding.
  if (found.some(({ code }) => code === 'wrong-backup' || code === 'damaged-node-serves'))
    expect(hasWrongData).toBe(true)
  if (found.length === 0) expect(hasWrongData).toBeUndefined()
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
  expect((await judge(fault, await openLab(mutant), 'truncated-log'))['cluster-guarantees']).toBe(
    code,
  )
})

test('corrupt-follower detects damaged-snapshot-served', async () => {
  const sides = await openLab('damaged-snapshot-served')
  const verdicts = await judge('corrupt-follower', sides, 'corrupt-snapshot')
  expect(verdicts['cluster-guarantees']).toBe('damaged-node-serves')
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
