import * as fc from 'fast-check'
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus'
import { hasFaultSteps } from '../core/fault-step.js'
import type { Plan } from '../core/plan.js'
import type { CaseTurn, Workload, WorkloadContext } from '../core/workload.js'
import { findListedPlan, getCaseList } from './combinations/sequence.js'
import { diceOf } from './dice.js'
import { caseSeed as deriveCaseSeed } from './seed.js'
import { chooseAtRandom } from './variations/choose.js'
import { routePlan } from './variations/route.js'
import type { Depth } from './variations/variation.js'
import { varyPlan } from './variations/vary.js'

const arbitraries = new WeakMap<WorkloadContext, Map<Workload, fc.Arbitrary<Plan>>>()

/** Makes the choice of variations independent of the random numbers that generate the plan. */
const VARIATION_SALT = 0x5f37_59df
/** Every node of a cluster with up to six gets an equal share of these turns. */
const ROUTE_TURNS = 60

/**
 * Draws a plan, with the variations that leave its SQL and its steps as they are. A seed gives the
 * same plan on every machine.
 */
export function planOf(
  workload: Workload,
  context: WorkloadContext,
  caseSeed: bigint,
  plans = getCachedArbitrary(workload, context),
): Plan {
  return vary(drawPlan(plans, caseSeed), { workload, context, caseSeed, depth: 'sending' })
}

/**
 * Generates a case of a run or suite. Its plan depends only on the seed, the workload and the index.
 * The basics have only their route, to which `planOfRunCase` adds the other variations.
 */
export function planOfCase(workload: Workload, context: WorkloadContext, turn: CaseTurn): Plan {
  const listed = findListedPlan(workload, context, turn)
  if (listed && turn.index < getCaseList(workload, context).basics.length) {
    // Consecutive seeds send a case of basics through consecutive nodes.
    const sum = BigInt.asUintN(64, turn.seed + BigInt(turn.index))
    return routePlan(listed, workload, Number(sum % BigInt(ROUTE_TURNS)))
  }
  const caseSeed = deriveCaseSeed(turn.seed, workload.name, turn.index)
  const { firstPlan } = workload
  const sized = turn.index === 0 && firstPlan ? { ...workload, plan: firstPlan } : workload
  const plan =
    listed ??
    drawPlan(workload.planAt?.(context, turn) ?? getCachedArbitrary(sized, context), caseSeed)
  const routed = routePlan(plan, workload, Number(BigInt.asUintN(16, caseSeed)) % ROUTE_TURNS)
  return vary(routed, { workload, context, caseSeed, depth: 'effect' })
}

/** Generates a case as a run sends it. For the basics, `plain` is the same case on the same nodes, without the other variations. */
export function planOfRunCase(
  workload: Workload,
  context: WorkloadContext,
  turn: CaseTurn,
): { readonly plan: Plan; readonly plain?: Plan } {
  const plain = planOfCase(workload, context, turn)
  if (turn.index >= getCaseList(workload, context).basics.length) return { plan: plain }
  // If a variation masked a basic here, the whole case would have to run again, which takes too long.
  if (plain.clients || hasFaultSteps(plain) || workload.makesLakes) return { plan: plain }
  const caseSeed = deriveCaseSeed(turn.seed, workload.name, turn.index)
  return { plan: vary(plain, { workload, context, caseSeed, depth: 'sql' }), plain }
}

interface CaseToVary {
  readonly workload: Workload
  readonly context: WorkloadContext
  readonly caseSeed: bigint
  readonly depth: Depth
}

function vary(plan: Plan, { caseSeed, ...how }: CaseToVary): Plan {
  const dice = diceOf(foldSeed(caseSeed) ^ VARIATION_SALT)
  return varyPlan(plan, { ...how, chooser: chooseAtRandom(dice) })
}

/** Draws the first value of `fc.sample`, which is asynchronous. */
function drawPlan(plans: fc.Arbitrary<Plan>, caseSeed: bigint): Plan {
  const random = xoroshiro128plus(foldSeed(caseSeed))
  random.jump()
  return plans.generate(new fc.Random(random), undefined).value
}

function foldSeed(caseSeed: bigint): number {
  return Number(BigInt.asIntN(32, caseSeed ^ (caseSeed >> 32n)))
}

/** Keeps one arbitrary for each workload and context, because building it takes longer than drawing a plan from it. */
function getCachedArbitrary(workload: Workload, context: WorkloadContext): fc.Arbitrary<Plan> {
  return arbitraries
    .getOrInsertComputed(context, () => new Map())
    .getOrInsertComputed(workload, () => workload.plan(context))
}
