import { nextScope } from '../../src/config/surroundings.js'
import { planOf } from '../../src/generate/sample.js'
import { caseSeed } from '../../src/generate/seed.js'
import { type Plan, type Step, statementsOf } from '../../src/model/plan.js'
import type { Oracle } from '../../src/model/verdict.js'
import type { Workload } from '../../src/model/workload.js'
import { ORACLES } from '../../src/runner/registry.js'
import { filterSupportedOracles } from '../../src/runner/supported.js'
import type { OpenedSides } from '../../src/sides/sides.js'
import { isAbsent } from '../../src/targets/absent.js'
import { contextOf, runBenchCampaign } from '../mutant-runs/one-campaign.js'
import { type BareDriver, buildBareScript, runBareScript } from './bare.js'
import { cpuSeconds } from './figures.js'

/** What running some cases cost. CPU time includes all child processes, such as the lab. */
export interface Cost {
  readonly seconds: number
  readonly cpuSeconds: number
  /** The statements that failed. Similar counts show that both ways did the same work. */
  readonly failures: number
}

/** The same cases, run by goldeneye and by the bare drivers. */
export interface Round {
  readonly cases: number
  /** The statements sent to the subject, including the oracles' checks. */
  readonly statements: number
  readonly goldeneye: Cost
  readonly bare: Cost
}

export interface RoundRequest {
  readonly opened: OpenedSides
  /** There is no reference driver if the run has no reference. */
  readonly drivers: { readonly reference?: BareDriver; readonly subject: BareDriver }
  readonly workload: Workload
  /** Each round needs its own, because goldeneye caches what it learns about a statement. */
  readonly seed: bigint
  readonly cases: number
  readonly workers: number
}

/** Returns undefined if goldeneye reports a finding, because triage has no counterpart in a driver. */
export async function measureRound(request: RoundRequest): Promise<Round | undefined> {
  const { opened, workload, seed, cases, workers } = request
  const oracles = filterSupportedOracles(ORACLES, opened.sides, () => undefined)
  const lanes = workers > 1 ? await opened.lanes(workers) : undefined
  const campaign = { seed, cases, lanes, workloads: [workload], oracles }
  // goldeneye runs first, so that it finds nothing about these plans in its caches.
  const stop = startClocks()
  const { events } = await runBenchCampaign(opened, { ...campaign, confirm: 1, reduceBudgetMs: 0 })
  const time = stop()
  if (events.some(({ type }) => type === 'finding-opened')) return undefined
  const failures = events
    .filter((event) => event.type === 'case-finished')
    .reduce((total, { statements, executedOnBoth }) => total + statements - executedOnBoth, 0)
  const sent = listSentPlans(request, oracles)
  const statements = sent.flatMap(({ subject }) => statementsOf(subject)).length
  return { cases, statements, goldeneye: { ...time, failures }, bare: await runBare(request, sent) }
}

type SentPlans = Readonly<Record<'reference' | 'subject', Plan>>

/** The statements that goldeneye sends to each side: the plan plus the oracles' checks. */
function listSentPlans(
  { opened: { sides }, workload, seed, cases }: RoundRequest,
  oracles: readonly Oracle[],
): readonly SentPlans[] {
  const context = contextOf(sides)
  const isAlone = isAbsent(sides.reference.facts)
  const onReference = oracles.filter(({ asksSubjectFirst }) => !asksSubjectFirst)
  return Array.from({ length: cases }, (_, index) => {
    const plan = planOf(workload, context, caseSeed(seed, workload.name, index))
    return {
      reference: addChecks(plan, onReference, { isAlone, nodes: 1 }),
      subject: addChecks(plan, oracles, { isAlone, nodes: sides.subject.facts.nodes.length }),
    }
  })
}

function addChecks(
  plan: Plan,
  oracles: readonly Oracle[],
  { isAlone, nodes }: { readonly isAlone: boolean; readonly nodes: number },
): Plan {
  const checks = oracles.flatMap((oracle) => oracle.checks?.(plan, 1, isAlone) ?? [])
  const listAfter = (index: number) =>
    checks
      .filter(({ after, isRepeat }) => after === index && (nodes > 1 || !isRepeat))
      .map(({ session, statement }): Step => ({ kind: 'statement', session, statement }))
  const steps = plan.steps.flatMap((step, index) => [step, ...listAfter(index)])
  return { ...plan, steps: [...steps, ...listAfter(plan.steps.length)] }
}

/** Runs both sides of a case concurrently, and `workers` cases at a time, as goldeneye does. */
async function runBare({ drivers, workers }: RoundRequest, sent: readonly SentPlans[]) {
  const sides = (['subject', 'reference'] as const).flatMap((name) => {
    const driver = drivers[name]
    if (!driver) return []
    const scripts = sent.map((one) => buildBareScript(one[name], nextScope().schema, driver.files))
    return [{ driver, scripts }]
  })
  const connect = () =>
    Promise.all(sides.map(async (side) => ({ ...side, admin: await side.driver.connect(0) })))
  const lanes = await Promise.all(Array.from({ length: workers }, connect))
  const indexes = sent.keys()
  let failures = 0
  const stop = startClocks()
  const work = async (lane: (typeof lanes)[number]) => {
    for (const index of indexes) {
      const runs = lane.flatMap((side) =>
        side.scripts.slice(index, index + 1).map((script) => runBareScript(script, side)),
      )
      const counts = await Promise.all(runs)
      failures += Math.max(...counts)
    }
  }
  await Promise.all(lanes.map(work))
  const time = stop()
  await Promise.all(lanes.flat().map(({ admin }) => admin.close()))
  return { ...time, failures }
}

function startClocks(): () => Omit<Cost, 'failures'> {
  const startedCpu = cpuSeconds()
  const startedMs = performance.now()
  return () => ({
    seconds: (performance.now() - startedMs) / 1000,
    cpuSeconds: cpuSeconds() - startedCpu,
  })
}
