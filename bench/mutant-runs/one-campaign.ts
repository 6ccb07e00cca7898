import { PROGRAMS, WORKLOADS } from '../../src/cli/registry.js'
import type { OpenedSides } from '../../src/cli/sides/sides.js'
import { clock } from '../../src/cli/surroundings.js'
import type { Plan } from '../../src/model/plan.js'
import type { Oracle } from '../../src/model/verdict.js'
import type { Workload, WorkloadContext } from '../../src/model/workload.js'
import type { EventBody } from '../../src/report/events.js'
import { runCampaign } from '../../src/runner/campaign.js'
import { createCapabilityChecker } from '../../src/runner/requirements.js'
import type { Sides } from '../../src/trial/trial.js'
import { INVESTIGATION } from '../sides.js'

/** The most steps of a generated plan, as `goldeneye run` has it. */
const STEPS_MAX = 80

/** A campaign as `goldeneye run` makes it. */
export interface CampaignRequest {
  readonly seed: bigint
  readonly cases?: number
  readonly durationMs?: number
  readonly maxFindings?: number
  /** For making a finding smaller. */
  readonly reduceBudgetMs: number
  /** How often a mismatch is run again before it is believed; 2 where nothing is said. */
  readonly confirm?: number
  /** Whether the reference is doubted under other settings too; true where nothing is said. */
  readonly perturbs?: boolean
  /** Default: as shipped. */
  readonly workloads?: readonly Workload[]
  readonly oracles?: readonly Oracle[]
  /** Default: none, so that the workloads have to find a fault. */
  readonly questions?: readonly Plan[]
  /** Both sides, once for each case that runs at the same time. Default: one case runs after the other. */
  readonly lanes?: readonly Sides[]
  /** Called with each event as soon as it happens. */
  readonly onEvent?: (event: EventBody) => void
}

/** What a campaign said, and what it took. */
export interface CampaignResult {
  readonly events: readonly EventBody[]
  readonly statements: number
  readonly cases: number
  readonly elapsedMs: number
}

/** What a campaign against these sides has to know before it generates anything. */
export function contextOf({ profile, subject }: Sides): WorkloadContext {
  const { has: supports } = createCapabilityChecker(profile)
  return { supports, maxSteps: STEPS_MAX, nodeActions: subject.control?.actions }
}

/** Runs a campaign on sides that are open. */
export async function campaignOn(
  { sides, perturbed }: Pick<OpenedSides, 'sides' | 'perturbed'>,
  { perturbs = true, ...request }: CampaignRequest,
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
