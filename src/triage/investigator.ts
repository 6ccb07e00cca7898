import { ignoreLossOrInterrupt } from '../execute/both-sides/cut-short.js'
import { FindingBudget } from './confirm/budget.js'
import {
  enableReferenceRerunsIfUsed,
  investigateMismatch,
  shortenRerunTimeout,
} from './confirm/investigate.js'
import type { InvestigationResult } from './confirm/investigation.js'
import { isolateDifference } from './confirm/isolate.js'
import {
  type Cause,
  type Explanation,
  findKnownForFinding,
  type InvestigatorContext,
  retryUntilReachable,
  type TriageTask,
  withinBudget,
} from './explain/explanation.js'
import { EXPLANATIONS } from './explain/explanations.js'
import type { CaseDifference } from './group/case-difference.js'
import type { WaitingDifference } from './group/queue.js'

/**
 * Reduction budget multiplier for cases that may match a known difference. They match only once
 * fully reduced, and a slow machine must not turn one into a new finding.
 */
const KNOWN_BUDGET_FACTOR = 5

/** Experiments with a longer case are slow, so most of them wait until it is reduced. */
const LONG_CASE_STEPS = 20
const LONG_CASE_BUDGET_MS = 2_000

/** Triages one mismatch. Unless an explanation settles it first, it is confirmed, reduced, refined and reported. */
export async function triageMismatch(
  waiting: WaitingDifference,
  context: InvestigatorContext,
  explanations: readonly Explanation[] = EXPLANATIONS,
): Promise<Cause | undefined> {
  const { difference, trial } = waiting
  const found = { trial, oracle: difference.oracle, mismatch: difference.mismatch }
  const isExplained = (one: CaseDifference) =>
    (context.known.find(one.key) ?? context.findCause(one)) !== undefined
  const factor = context.known.mayBecomeKnown(difference.key) ? KNOWN_BUDGET_FACTOR : 1
  const reduceBudgetMs = context.investigation.reduceBudgetMs * factor
  const { rerunBudget = new FindingBudget(reduceBudgetMs, context.investigation.nowMs) } =
    context.investigation
  const investigation = enableReferenceRerunsIfUsed(
    { ...context.investigation, isExplained, reduceBudgetMs, rerunBudget },
    trial,
  )
  const untried = [...explanations]
  const task: TriageTask = {
    waiting,
    found,
    context,
    investigation: shortenRerunTimeout(found, investigation),
    reduce: () => reduceAndRefine(task),
    report: () => reduceAndReport(task),
    continueWith: (other) =>
      triageMismatch(
        { ...other, original: waiting.original ?? difference },
        { ...context, investigation: { ...context.investigation, rerunBudget } },
        untried,
      ),
  }
  while (untried.length > 0) {
    const settled = await untried.shift()?.explain?.(task)
    if (settled) return settled.cause
  }
  return reduceAndReport(task)
}

async function reduceAndReport(task: TriageTask): Promise<Cause | undefined> {
  const { context, waiting } = task
  const skipsReduction = context.reduceLater && !waiting.trial.evidence.concurrent
  const own = skipsReduction ? withoutReduction(task) : task
  const result = await retryUntilReachable(task, () => reduceAndRefine(own))
  const cause = context.conclude(waiting, result)
  const finding = typeof cause === 'string' && result.kind === 'finding' ? result : undefined
  if (finding && skipsReduction) context.reduceLater?.(finding, waiting)
  for (const explanation of EXPLANATIONS)
    await ignoreLossOrInterrupt(async () => {
      const rerun = await withinBudget(own, async (limited) =>
        explanation.uncover?.(limited, finding),
      )
      if (rerun) await context.consider(rerun)
    })
  return cause
}

function withoutReduction(task: TriageTask): TriageTask {
  const { investigation, found } = task
  const { stepIndex = found.trial.evidence.plan.steps.length } = found.mismatch
  const budgetMs = Math.min(investigation.reduceBudgetMs, LONG_CASE_BUDGET_MS)
  const rerunBudget =
    stepIndex > LONG_CASE_STEPS
      ? new FindingBudget(budgetMs, investigation.nowMs)
      : investigation.rerunBudget
  return { ...task, investigation: { ...investigation, rerunBudget, skipsReduction: true } }
}

async function reduceAndRefine(task: TriageTask): Promise<InvestigationResult> {
  const { waiting, investigation } = task
  const { sides, known, origin } = task.context
  const alone = await isolateDifference(waiting, { sides, known, investigation })
  const mayBeKnown = known.mayBecomeKnown(waiting.difference.key)
  const how = { ...investigation, oracles: alone.oracles }
  const result = await investigateMismatch(alone, origin, sides, how)
  if (result.kind !== 'finding' || (mayBeKnown && findKnownForFinding(task, result))) return result
  let finding = result
  for (const explanation of EXPLANATIONS)
    finding = (await explanation.refine?.(finding, task, how)) ?? finding
  return finding
}
