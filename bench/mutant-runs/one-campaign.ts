import { clock } from '../../src/config/surroundings.js'
import type { Plan } from '../../src/core/plan.js'
import type { Oracle } from '../../src/core/verdict.js'
import type { Workload, WorkloadContext } from '../../src/core/workload.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import type { EventBody } from '../../src/report/events.js'
import { runCampaign } from '../../src/runner/campaign.js'
import { createFixedWorkers } from '../../src/runner/loop/workers.js'
import type { OpenedSides } from '../../src/runner/open-targets/sides.js'
import { WORKLOADS } from '../../src/runner/registry.js'
import { createCapabilityChecker } from '../../src/runner/requirements.js'
import { PROGRAMS } from '../../test/mutants/programs.js'
import { INVESTIGATION } from '../sides.js'

/** Maximum steps of a generated plan, as in `goldeneye run`. */
const STEPS_MAX = 80

/** Options for a campaign like that of `goldeneye run`. */
export interface CampaignRequest {
  readonly seed: bigint
  readonly cases?: number
  readonly durationMs?: number
  readonly maxFindings?: number
  /** Time budget for reducing a finding. */
  readonly reduceBudgetMs: number
  /** Reruns needed to confirm a mismatch. Default: 2. */
  readonly confirm?: number
  /** Whether to rerun the reference with different settings to detect nondeterminism. Default: true. */
  readonly perturbs?: boolean
  /** Default: the built-in ones. */
  readonly workloads?: readonly Workload[]
  readonly oracles?: readonly Oracle[]
  /** Smoke checks. Default: none, so that the workloads must find the bug. */
  readonly smokeChecks?: readonly Plan[]
  /** One pair of sides for each worker. Default: cases run sequentially. */
  readonly lanes?: readonly Sides[]
  /** Called with each event as soon as it happens. */
  readonly onEvent?: (event: EventBody) => void
}

/** The events of a campaign, and its totals. */
export interface CampaignResult {
  readonly events: readonly EventBody[]
  readonly statements: number
  readonly cases: number
  readonly elapsedMs: number
}

/** Builds the context that workloads need to generate plans for these sides. */
export function contextOf({ profile, subject }: Sides): WorkloadContext {
  const { has: supports } = createCapabilityChecker(profile)
  return { supports, maxSteps: STEPS_MAX, nodeActions: subject.control?.actions }
}

/** Runs a campaign on sides that are open. */
export async function runBenchCampaign(
  { sides, perturbed }: Pick<OpenedSides, 'sides' | 'perturbed'>,
  { perturbs = true, lanes, ...request }: CampaignRequest,
): Promise<CampaignResult> {
  const events: EventBody[] = []
  const startedMs = clock.nowMs()
  await runCampaign(
    sides,
    {
      ...INVESTIGATION,
      workloads: WORKLOADS,
      confirm: 2,
      ...request,
      settings: { ...INVESTIGATION.settings, programs: PROGRAMS },
      context: contextOf(sides),
      workers: lanes && createFixedWorkers(lanes.length, async () => lanes),
      budget: request,
      ...(perturbs && { perturbed }),
      pause: async () => {},
    },
    (event) => {
      events.push(event)
      request.onEvent?.(event)
    },
  )
  const finished = events.filter((event) => event.type === 'case-finished')
  const statements = finished.reduce((total, event) => total + event.statements, 0)
  return { events, statements, cases: finished.length, elapsedMs: clock.nowMs() - startedMs }
}
