import { expect, onTestFinished, test } from 'vitest'
import { contextOf } from '../../bench/mutant-runs/one-campaign.js'
import { INVESTIGATION, openBoth } from '../../bench/sides.js'
import type { Plan } from '../../src/core/plan.js'
import type { Workload } from '../../src/core/workload.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { planOf } from '../../src/generate/sample.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { failover, generateSingleFault } from '../../workloads/failover/failover.js'
import { PROGRAMS } from './programs.js'

/** Returns a failover plan that sends many small writes while this fault is injected. */
function burstWith(fault: string, sides: Sides): Plan {
  const single: Workload = { ...failover, plan: (given) => generateSingleFault([fault], given) }
  for (let seed = 0n; ; seed += 1n) {
    const plan = planOf(single, contextOf(sides), seed)
    if (plan.clients?.some(({ program }) => program === 'burst-writer')) return plan
  }
}

// Only mutants that affect all nodes equally, which are fastest to detect. `npm run bench --
// bench/mutants.ts` covers the others.
test.each<readonly [MutantName | undefined, fault: string, found: readonly string[]]>([
  ['writes-lost-with-leader', 'kill-leader', ['lost-commit']],
  ['last-writes-repeated', 'kill-follower', ['double-commit']],
  ['log-end-lost', 'kill-all', ['lost-commit']],
  [undefined, 'kill-all', []],
])('mutant %s with fault %s gives the expected mismatches', async (mutant, fault, found) => {
  const opened = await openBoth(mutant === undefined ? 'lab' : `lab:mutant=${mutant}`)
  onTestFinished(() => opened.close())
  const settings = { ...INVESTIGATION.settings, programs: PROGRAMS }
  const plan = burstWith(fault, opened.sides)
  const { verdicts } = await tryPlan(plan, opened.sides, INVESTIGATION.oracles, settings)
  const kinds = verdicts.map(({ verdict }) =>
    verdict.kind === 'mismatch' ? verdict.mismatch : verdict.kind,
  )
  expect(kinds.filter((kind) => kind !== 'agree')).toEqual(found)
})
