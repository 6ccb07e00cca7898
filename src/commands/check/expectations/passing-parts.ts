import { hasFaultSteps } from '../../../core/fault-step.js'
import { type Plan, type Step, unlabelCombinations } from '../../../core/plan.js'
import { removeVariations } from '../../../generate/variations/remove.js'
import { type CheckResult, type CheckResults, parseStepIndex } from './check-result.js'
import { type CheckContext, runChecks } from './run-checks.js'
import { readSelectList } from './select-list.js'
import { isPlainRead, sliceCase } from './slice-case.js'

/** If one of these checks fails, no column of the step is compared. */
const OF_WHOLE_RESULT = ['no-crash', 'protocol', 'succeeds', 'outcome', 'columns']

/** What is tried for one step of the case. */
interface Attempt {
  readonly step: Step
  /** The names of its failing checks. */
  readonly failed: readonly string[]
  /** It is the plain form of a varied step that fails. */
  readonly isPlainForm: boolean
  /** The query with one expression each, if it fails as a whole. */
  readonly singles: readonly Step[]
  readonly join: (indexes: readonly number[]) => readonly Step[]
}

/**
 * Builds a case with what the failures of a run hide: the plain form of a failing variation, and the working
 * expressions of a query that fails as a whole. Undefined if none of them passes. Throws TargetLost and Interrupted.
 */
export async function findPassingParts(
  varied: Plan,
  results: CheckResults,
  context: CheckContext,
): Promise<Plan | undefined> {
  if (varied.clients || hasFaultSteps(varied)) return undefined
  const plan = removeVariations(varied, ({ applyToPlan }) => applyToPlan !== undefined)
  const before = groupByStep(results)
  const attempts = plan.steps.map((step, at) =>
    planAttempt(plan, step, { isRenamed: hasOtherSql(step, varied.steps[at]), checks: before(at) }),
  )
  const tried = attempts.flatMap(({ step, isPlainForm, singles }) => [
    ...(isPlainForm ? [step] : []),
    ...singles,
  ])
  if (tried.length === 0) return undefined
  const steps = attempts.flatMap(({ step, singles }) => [...singles, step])
  const experiment = sliceCase({ ...plan, steps }, new Set(tried))
  const after = groupByStep((await runChecks(experiment, context)).results)
  const listPassed = (step: Step): readonly string[] =>
    after(experiment.steps.indexOf(step)).flatMap(({ name, failure }) => (failure ? [] : name))
  const passing = new Set<Step>()
  const kept = attempts.flatMap(({ step, failed, isPlainForm, singles, join }) => {
    if (isPlainForm && listPassed(step).some((name) => failed.includes(name))) passing.add(step)
    if (passing.has(step) && listPassed(step).includes('columns')) return step
    const parts = join(
      singles.flatMap((one, at) => (listPassed(one).includes('columns') ? at : [])),
    )
    for (const part of parts) passing.add(part)
    return singles.length > 0 && !passing.has(step) ? parts : [...parts, step]
  })
  return passing.size > 0
    ? unlabelCombinations(sliceCase({ ...plan, steps: kept }, passing))
    : undefined
}

function planAttempt(
  plan: Plan,
  given: Step,
  { isRenamed, checks }: { readonly isRenamed: boolean; readonly checks: readonly CheckResult[] },
): Attempt {
  const failed = checks.flatMap(({ name, failure }) => (failure ? name : []))
  const [plain, ...more] =
    failed.length > 0 ? removeVariations({ ...plan, steps: [given] }).steps : []
  const step = plain && more.length === 0 ? plain : given
  const isWhole =
    failed.some((name) => OF_WHOLE_RESULT.includes(name)) &&
    !checks.some(({ name, failure }) => name === 'columns' && !failure)
  const list =
    isWhole && step.kind === 'statement' && isPlainRead(step) && readSelectList(step.statement)
  const join = (indexes: readonly number[]): readonly Step[] =>
    list && indexes.length > 0 ? [{ ...step, statement: list.keep(indexes) }] : []
  return {
    step,
    failed,
    isPlainForm: failed.length > 0 && (step !== given || isRenamed),
    singles: Array.from({ length: list ? list.length : 0 }, (_, at) => join([at])).flat(),
    join,
  }
}

function hasOtherSql(one: Step, other: Step | undefined): boolean {
  return (
    one.kind === 'statement' &&
    other?.kind === 'statement' &&
    one.statement.sql !== other.statement.sql
  )
}

function groupByStep(results: CheckResults): (stepIndex: number) => readonly CheckResult[] {
  const steps = Map.groupBy([...results.values()], parseStepIndex)
  return (stepIndex) => steps.get(stepIndex) ?? []
}
