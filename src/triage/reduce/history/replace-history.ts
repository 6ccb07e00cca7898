import type { Case } from '../../../core/case.js'
import { hasFaultSteps } from '../../../core/fault-step.js'
import { LOCATION } from '../../../core/mismatch-location.js'
import type { Outcome } from '../../../core/outcome.js'
import { listCombinations, type Plan } from '../../../core/plan.js'
import { usesSecondLogin } from '../../../core/tenants.js'
import type { Mismatch } from '../../../core/verdict.js'
import { executeOnTarget } from '../../../execute/both-sides/one-side.js'
import { findFirstMismatch, tryPlan } from '../../../execute/both-sides/trial.js'
import type { Sides } from '../../../execute/both-sides/trial-settings.js'
import { usesSecrets } from '../../../execute/secret-rows.js'
import { readTarget } from '../../../sql/statement-target.js'
import { isAbsent } from '../../../targets/absent.js'
import type { ShrinkOptions } from '../../confirm/investigation.js'
import { type FoundMismatch, getCulpritSql } from '../../key/culprit.js'
import { createCandidateRunner, type MismatchTrial } from '../candidates.js'
import type { Reduction } from '../plans/reduce.js'
import { Search, type StillFails } from '../plans/search.js'
import { findSmallestSlice } from '../plans/slice.js'
import { generateStateSlices } from '../plans/state-slice.js'
import { guessStepsOfRow } from '../plans/steps.js'
import { getStepSql } from '../plans/transactions.js'
import { buildReduceOptions, type ShrinkTask } from '../shrink.js'
import { buildMismatchSignature, findNewFailures, findReproducedMismatch } from '../signature.js'
import { generateLineageSlices } from './lineage.js'
import { removeKinds } from './remove-kinds.js'
import { replaceParts, WRITES_MIN } from './replace-parts.js'
import { buildRead } from './snapshots.js'

export interface ReplacedHistory extends Pick<Reduction, 'executions' | 'recalled' | 'runs'> {
  /** The same mismatch in a shorter case. Undefined if there is none. */
  readonly found: FoundMismatch | undefined
}

type HistoryTask = Pick<ShrinkTask, 'oracles' | 'settings' | 'shouldStop'>

/**
 * The first stage of reduction: cuts a long history to that of one table, and replaces writes with the
 * reference's rows. It precedes the confirmation, whose reruns of a long case would take most of the budget.
 */
export async function replaceHistory(
  found: FoundMismatch,
  sides: Sides,
  { shrinking = {}, ...given }: HistoryTask & { readonly shrinking?: ShrinkOptions },
): Promise<ReplacedHistory | undefined> {
  const { plan } = found.trial.evidence
  if (!mayReplace(plan) || isAbsent(sides.reference.facts)) return undefined
  const { settings, oracles, shouldStop } = given
  const signature = buildMismatchSignature(found, sides.profile)
  const original: Case = { header: {}, plan }
  const task = { ...given, original, signature, grammar: undefined }
  const isKept = shrinking.journal !== undefined
  const runner = createCandidateRunner([sides], { ...task, attempts: () => 1, isKept })
  const tailLength = plan.steps.length - (found.mismatch.stepIndex ?? plan.steps.length)
  let control: Plan | undefined
  let isControlRight: boolean | undefined
  // The new statements may have a bug of their own that looks like this one.
  const stillFails: StillFails = async (candidate, worker) => {
    const result = await runner.stillFails(candidate, worker)
    const shown = runner.shown(candidate)
    if (!shown || !control || describeWrongResult(shown) === describeWrongResult(found))
      return result
    isControlRight ??= !findFirstMismatch(await tryPlan(control, sides, oracles, settings))
    return isControlRight ? result : { fails: false, instead: 'it may show another bug' }
  }
  const runOnReference = (read: Plan) =>
    executeOnTarget(read, sides.reference, { settings, oracles: [], profile: sides.profile })
  const accepts = async (replaced: Plan): Promise<boolean> => {
    control = buildControl(replaced, plan, tailLength)
    return !findNewFailures(replaced, await runOnReference(replaced), signature)
  }
  const { maxExecutions, onProgress } = shrinking
  const search = new Search(original, stillFails, {
    ...buildReduceOptions(task, sides, { maxExecutions, onProgress }),
    ...shrinking.journal?.(signature, 'history'),
  })
  const stepsMax = Math.min(LINEAGE_STEPS_MAX, 0.8 * plan.steps.length)
  const lineages = generateLineageSlices(found.trial.evidence, found.mismatch)
  if ((await search.firstSteps(lineages.filter(({ length }) => length <= stepsMax))) !== undefined)
    await removeKinds(search, tailLength)
  const listSlices = () => guessSlices(search.plan.steps, found.mismatch)
  await replaceParts(search, { tailLength, listSlices, runOnReference, accepts, shouldStop })
  const { executions, recalled, runs } = search
  const counts = { executions, recalled, runs }
  if (search.case === original) return { ...counts, found: undefined }
  const trial =
    runner.shown(search.case)?.trial ?? (await tryPlan(search.plan, sides, oracles, settings))
  const mismatch = findReproducedMismatch(trial, signature)
  return { ...counts, found: mismatch && { trial, oracle: found.oracle, mismatch } }
}

/**
 * Rows could contain a secret, and say nothing about faults or clients. A listed combination is
 * reduced to its own steps instead.
 */
function mayReplace(plan: Plan): boolean {
  if (plan.steps.length < WRITES_MIN) return false
  const isPlain = !plan.clients && !hasFaultSteps(plan) && !usesSecondLogin(plan)
  return isPlain && !usesSecrets(plan) && listCombinations(plan).size === 0
}

/** A longer guess would take too much of the budget. */
const LINEAGE_STEPS_MAX = 200

function guessSlices(steps: Plan['steps'], mismatch: Mismatch): readonly Plan['steps'][] {
  if (mismatch.stepIndex === undefined) return [...generateStateSlices(steps, mismatch)]
  return [...guessStepsOfRow(steps, mismatch[LOCATION]?.row), findSmallestSlice(steps) ?? []]
}

/** The replaced history without the failing step, and with a read of the table after each new statement. */
function buildControl(replaced: Plan, original: Plan, tailLength: number): Plan {
  const own = new Set(original.steps)
  const steps = replaced.steps.slice(0, replaced.steps.length - tailLength).flatMap((step) => {
    const table = own.has(step) ? undefined : readTarget(getStepSql(step))?.text
    return table === undefined ? [step] : [step, buildRead({ step, table })]
  })
  return { ...replaced, steps }
}

/** The replacement keeps the reference's rows, so the same bug usually gives the very same result. */
function describeWrongResult({ trial: { evidence }, mismatch }: MismatchTrial): string {
  const record = evidence.subject.records[mismatch.stepIndex ?? -1]
  const result = record ? record.outcomes.map(summarizeOutcome) : mismatch.subject
  return JSON.stringify([getCulpritSql(mismatch, evidence.plan), result])
}

function summarizeOutcome(outcome: Outcome): unknown {
  if (outcome.kind === 'rows') return outcome.rows.map((row) => JSON.stringify(row)).sort()
  return outcome.kind === 'done' ? outcome.affected : outcome.kind
}
