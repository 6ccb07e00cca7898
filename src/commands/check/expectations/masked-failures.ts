import { hasConsequences } from '../../../compare/consequences.js'
import { hasFaultSteps } from '../../../core/fault-step.js'
import type { Plan, Step } from '../../../core/plan.js'
import { statement } from '../../../core/statement.js'
import { listPlacedMismatches } from '../../../execute/both-sides/ledger.js'
import { executeOnTarget } from '../../../execute/both-sides/one-side.js'
import { judgeWithOracles } from '../../../execute/both-sides/trial.js'
import { rerun } from '../../../triage/confirm/reruns.js'
import { splitIntoSimpleQueries } from '../../../triage/reduce/plans/delivery.js'
import { wasUnread } from './broken-responses.js'
import { formatCheckId, isFatal, parseStepIndex } from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import { replaceSteps, runEdited, startEditing } from './edited-plan.js'
import {
  type Expectation,
  type Expectations,
  recordExpectations,
  summarizeResults,
} from './expectation.js'
import { type CheckContext, type CheckedRun, toCheckedRun } from './run-checks.js'

/** Each round removes the statements that the previous one had masked. */
const ROUNDS_MAX = 3

/** What a case does without the statements whose failures mask its later steps. */
export interface MaskedFailures {
  /** The numbers of those statements, counted from 1. */
  readonly steps: readonly number[]
  /** The failures that the case itself does not have. A check that no longer executes is `optional`. */
  readonly expectations: Expectations
}

/** Lists the indexes of the steps whose failure can affect later ones, and of the steps that fail in the same way. */
export function listMaskingSteps({ trial, results }: CheckedRun): readonly number[] {
  const { evidence } = trial
  if (evidence.concurrent || hasFaultSteps(evidence.plan)) return []
  const independent = new Set(listPlacedMismatches(trial).map(({ mismatch }) => mismatch.stepIndex))
  const masking = [...results.values()].flatMap(({ failure, stepIndex }) =>
    failure && stepIndex !== undefined && hasConsequences(failure.mismatch, evidence)
      ? { stepIndex, symptom: failure.symptoms.join() }
      : [],
  )
  const symptoms = new Set(
    masking.flatMap((one) => (independent.has(one.stepIndex) ? one.symptom : [])),
  )
  return [...new Set(masking.flatMap((one) => (symptoms.has(one.symptom) ? one.stepIndex : [])))]
}

interface MaskedCase {
  readonly plan: Plan
  readonly expectations: Expectations
  /** The result of `listMaskingSteps`. */
  readonly masking: readonly number[]
}

/** Records the rest of a case without its masking statements. Throws TargetLost and Interrupted. */
export async function recordMaskedFailures(
  { plan, expectations, masking: first }: MaskedCase,
  context: CheckContext,
): Promise<MaskedFailures | undefined> {
  const [steps, found] = [new Set<number>(), new Map<string, Expectation>()]
  let [edited, masking] = [startEditing(plan), first]
  for (let round = 0; round < ROUNDS_MAX && masking.length > 0; round += 1) {
    for (const at of masking) steps.add(Number.parseInt(edited.origins[at] ?? '', 10))
    edited = replaceSteps(edited, (step, at) => (masking.includes(at) ? avoid(step) : [step]))
    if (edited.plan.steps.length === 0) break
    const run = await runEdited(edited, context)
    const recorded = recordExpectations([run.asRecorded])
    for (const { section, name, result } of compareResults(expectations, run.asRecorded).filter(
      isNew,
    )) {
      const id = formatCheckId({ section, name })
      const isAvoided = !result && steps.has((parseStepIndex({ section }) ?? -1) + 1)
      if (!isAvoided && found.get(id)?.status !== 'fail')
        found.set(id, recorded.get(id) ?? { section, name, status: 'optional' })
    }
    masking = listMaskingSteps(run)
  }
  const hasFailure = [...found.values()].some(({ status }) => status === 'fail')
  return steps.size > 0
    ? { steps: [...steps].sort((a, b) => a - b), expectations: hasFailure ? found : new Map() }
    : undefined
}

function isNew(change: Change): boolean {
  return isRegression(change) || change.isBehindFix === true
}

/** The statement's effect is kept if simple queries can have it, because a fix would have that effect too. */
function avoid(step: Step): readonly Step[] {
  const plain = splitIntoSimpleQueries(step)
  return JSON.stringify(plain) === JSON.stringify([step]) ? [] : plain
}

/**
 * After the fix of a masking statement, a later failure is exposed if the recording without that
 * statement had it. Any other one is a regression. A suite without that recording keeps its verdict.
 * The same holds after an unreadable response, even without a fix, because the session may or may not survive it.
 */
export function markExposed(
  verdict: CaseVerdict,
  { masked, expectations }: FixedCase,
): CaseVerdict {
  if (!masked) return verdict
  const fixed = listFixedSteps(verdict)
  const fixedAt = masked.steps
    .map((number) => number - 1)
    .find((at) => fixed.has(at) || wasUnread(at, expectations))
  const wasRecorded = (change: Change): boolean => {
    const id = formatCheckId(change)
    const [recorded, { result }] = [masked.expectations.get(id), change]
    if (fixedAt === undefined || locate(change) < fixedAt || !recorded) return false
    if (!result) return recorded.status === 'optional'
    return !compareResults(new Map([[id, recorded]]), new Map([[id, result]])).some(isRegression)
  }
  const old = new Set(verdict.changes.filter((one) => isNew(one) && wasRecorded(one)))
  const firstFailure = Math.min(...[...old].filter(({ result }) => result).map(locate))
  const mark = (one: Change): Change => {
    // Only an exposed failure explains why a check no longer executes.
    if (old.has(one) && (one.result || locate(one) >= firstFailure))
      return {
        ...one,
        kind: 'exposed',
        evidence: `it was recorded without step ${(fixedAt ?? 0) + 1}`,
      }
    // A statement that fails less severely than before is no worse.
    return one.isBehindFix && !fixed.has(locate(one)) ? { ...one, kind: 'regression' } : one
  }
  return { ...verdict, changes: verdict.changes.map(mark) }
}

interface FixedCase {
  readonly plan: Plan
  readonly expectations: Expectations
  readonly masked?: MaskedFailures
}

/**
 * If two old bugs shape one wrong result, the fix of one leaves a result that no recording had. It is exposed if
 * the check passes without the statements of the other, and if these still do exactly what the recording showed.
 * Throws TargetLost and Interrupted.
 */
export async function markRemainingBug(
  verdict: CaseVerdict,
  { plan, expectations, masked }: FixedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const allFixed = listFixedSteps(verdict)
  const masking = masked?.steps.map((number) => number - 1) ?? []
  const fixed = masking.filter((at) => allFixed.has(at))
  const remaining = masking.filter((at) => !allFixed.has(at))
  const from = Math.max(fixed[0] ?? Infinity, remaining[0] ?? Infinity)
  const candidates = verdict.changes.filter(
    (one) => isRegression(one) && one.result && !isFatal(one.result.failure) && locate(one) > from,
  )
  if (candidates.length === 0) return verdict
  const edited = replaceSteps(startEditing(plan), (step, at) =>
    remaining.includes(at) ? avoid(step) : [step],
  )
  const { asRecorded } = await runEdited(edited, context)
  // Some checks are listed only if they fail.
  const executed = new Set([...asRecorded.values()].map(({ section }) => section))
  const passing = candidates.filter(
    (one) => executed.has(one.section) && !asRecorded.get(formatCheckId(one))?.failure,
  )
  const keepPredicted = (among: readonly Change[], idle: readonly number[], as: Expectations) =>
    listPredicted(among, { run: verdict.run, idle, as }, context)
  const old = await keepPredicted(passing, fixed, expectations)
  // If the recording shows no effect of the other statements, they must have none on the rows of the fix either.
  const untouched = await keepPredicted(old, masking, expectations)
  const same = await keepPredicted(untouched, remaining, summarizeResults(verdict.run.results))
  const exposed = new Set(old.filter((one) => same.includes(one) || !untouched.includes(one)))
  const print = (steps: readonly number[]): string => steps.map((at) => at + 1).join(', ')
  const evidence = `it passes without step ${print(remaining)}, and is as recorded without step ${print(fixed)}`
  const mark = (one: Change): Change =>
    exposed.has(one) ? { ...one, kind: 'exposed', evidence } : one
  return { ...verdict, changes: verdict.changes.map(mark) }
}

/** What a failing statement may do in place of its work: nothing, or abort its transaction. */
const STAND_INS = ['SELECT 0', "SELECT error('left out')"] as const

interface Hypothesis {
  readonly run: CheckedRun
  /** The steps that the server does not get. The reference keeps them. */
  readonly idle: readonly number[]
  readonly as: Expectations
}

/** Lists the changes whose step or state is exactly as expected if some steps have no effect on the server. */
async function listPredicted(
  changes: readonly Change[],
  { run, idle, as }: Hypothesis,
  context: CheckContext,
): Promise<readonly Change[]> {
  const { sides, oracles, settings } = context
  const { evidence } = run.trial
  const standIns = STAND_INS.map((sql) => statement(sql))
  const tryNext = async (): Promise<readonly Change[] | undefined> => {
    const standIn = standIns.shift()
    if (!standIn) return undefined
    const steps = evidence.plan.steps.map(
      (step, at): Step =>
        idle.includes(at) ? { kind: 'statement', session: step.session, statement: standIn } : step,
    )
    const side = { settings, oracles, profile: undefined, readsLike: evidence.plan }
    const subject = await executeOnTarget({ ...evidence.plan, steps }, sides.subject, side)
    const trial = judgeWithOracles({ ...evidence, subject }, sides, oracles)
    const differing = compareResults(as, toCheckedRun(trial, context).results)
    return changes.filter(({ section }) => !differing.some((one) => one.section === section))
  }
  const runs = await rerun(tryNext, {
    runsMax: STAND_INS.length,
    isDecided: (all) => new Set(all.flat()).size === changes.length,
  })
  return [...new Set(runs.flat())]
}

/** The index of a check's step, or Infinity for the final state. */
function locate(one: Change): number {
  return one.result?.stepIndex ?? parseStepIndex(one) ?? Infinity
}

function listFixedSteps({ changes }: CaseVerdict): ReadonlySet<number> {
  return new Set(changes.filter(({ kind }) => kind === 'fixed').map(locate))
}
