import { type Plan, statementAt } from '../../model/plan.js'
import { type Reduction, reduceCase } from '../../reduce/reduce.js'
import { REDUCE_EXECUTIONS_MAX } from '../../triage/investigate/shrink.js'
import { formatCheckId } from '../checks/check-result.js'
import {
  type CheckContext,
  type CheckedRun,
  dropNondeterministic,
  runChecks,
} from '../run-checks.js'
import type { FailedCheck, Regression } from './regression-groups.js'
import { listSymptoms } from './symptom.js'

/** The information that distinguishes a regression from the server's existing bugs. */
export interface OldBugs {
  /** The symptoms of the expected failures that this run has seen. */
  readonly symptoms: ReadonlySet<string>
  /** The server before the change, if it is available. */
  readonly baseline?: CheckContext
}

export interface ReducedRegression extends Regression {
  readonly reduction?: Reduction
  /** Whether a second run had the same failure. */
  readonly isReproduced: boolean
}

/** Reduces the case of a regression. Throws TargetLost and Interrupted. */
export async function reduceRegression(
  original: Regression,
  old: OldBugs,
  context: CheckContext,
): Promise<ReducedRegression> {
  const findFailure = createMatcher(original, old.symptoms)
  const reproduce = async (plan: Plan): Promise<Regression | undefined> => {
    const run = await runChecks(plan, context)
    const check = findFailure(run)
    if (!check || (old.baseline && (await failsOnBaseline(plan, check, old.baseline))))
      return undefined
    return { ...original, plan, run, check }
  }
  const isReproduced = (await reproduce(original.plan)) !== undefined
  if (!isReproduced || original.plan.clients) return { ...original, isReproduced }
  const grammar = await context.grammar?.()
  const deadlineMs = context.nowMs() + context.reduceBudgetMs
  const reduction = await reduceCase(
    { header: {}, plan: original.plan },
    async ({ plan }) => ({
      fails: (await reproduce(plan)) !== undefined,
      instead: 'the regression does not reproduce',
    }),
    {
      grammar,
      maxExecutions: REDUCE_EXECUTIONS_MAX,
      mismatch: { stepIndex: original.check.stepIndex, summary: original.check.failure.title },
      shouldStop: () => context.signal.aborted || context.nowMs() > deadlineMs,
    },
  )
  const reduced = await reproduce({ ...reduction.case.plan, features: [] })
  const isValid = reduced && findFailure(await dropNondeterministic(reduced.run, context))
  return isValid ? { ...reduced, reduction, isReproduced } : { ...original, isReproduced }
}

async function failsOnBaseline(
  plan: Plan,
  check: FailedCheck,
  baseline: CheckContext,
): Promise<boolean> {
  const before = (await runChecks(plan, baseline)).results.get(formatCheckId(check))
  if (!before?.failure) return false
  const position = check.failure.cells?.[0]?.position
  return before.failure.cells?.some((cell) => cell.position === position) ?? true
}

/**
 * Returns a function that finds the original failure in a candidate's run. The symptom must be the
 * same. If an old bug has that symptom too, the statement and both of its results must also be
 * unchanged, so that reduction does not drift into the old bug.
 */
export function createMatcher(
  { check, plan }: Pick<Regression, 'check' | 'plan'>,
  oldSymptoms: ReadonlySet<string>,
): (run: CheckedRun) => FailedCheck | undefined {
  const symptoms = listSymptoms(check, plan)
  const wanted = symptoms.find((symptom) => !oldSymptoms.has(symptom)) ?? symptoms[0] ?? ''
  const describe = ({ stepIndex, failure }: FailedCheck, within: Plan): string =>
    JSON.stringify([
      statementAt(within, stepIndex),
      failure.expected,
      failure.cells ? '' : failure.observed,
    ])
  return ({ results, trial: { evidence } }) => {
    for (const result of results.values()) {
      const at = listSymptoms(result, evidence.plan).indexOf(wanted)
      if (at < 0 || !result.failure) continue
      const cell = result.failure.cells?.[at]
      const found = {
        ...result,
        failure: { ...result.failure, ...(cell && { ...cell, cells: [cell] }) },
      }
      if (!oldSymptoms.has(wanted) || describe(found, evidence.plan) === describe(check, plan))
        return found
    }
    return undefined
  }
}
