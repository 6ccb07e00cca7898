import type { CombinationLabel } from '../../core/combination.js'
import { type Evidence, statusBefore } from '../../core/history.js'
import { LOCATION } from '../../core/mismatch-location.js'
import type { Step } from '../../core/plan.js'
import { comparesServers } from '../../core/verdict.js'
import { tryPlan } from '../../execute/both-sides/trial.js'
import { removeVariations } from '../../generate/variations/remove.js'
import { isRead } from '../../sql/statement-kind.js'
import { type CaseDifference, findOwner } from '../group/case-difference.js'
import { listCaseDifferences } from '../group/differences.js'
import type { WaitingDifference } from '../group/queue.js'
import { getRerunNeeds, hasNeeds } from '../key/needs.js'
import { generateDependencySlices } from '../reduce/plans/slice.js'
import { generateStateSlices } from '../reduce/plans/state-slice.js'
import { keepOwnSteps } from '../reduce/plans/steps.js'
import { normalizePlan } from '../reduce/plans/tidy.js'
import { getStepSql } from '../reduce/plans/transactions.js'
import { truncateEvidenceAfterStep } from '../reduce/up-to-mismatch.js'
import { type Explanation, searchCause, type TriageTask } from './explanation.js'

/**
 * Reruns a mismatch with only the steps that it depends on: its smoke check or its combination, and their setup. That
 * separates the differences of a final state, and gives a finding a short case until it is reduced.
 */
export const ownSteps: Explanation = {
  async explain(task) {
    const { context, waiting } = task
    const { data, mismatch } = waiting.difference
    const isPart = data?.owner !== undefined || mismatch[LOCATION]?.part !== undefined
    if (!isPart && !context.reduceLater) return undefined
    const alone = await searchCause(task, reproduceAlone)
    if (!alone) return undefined
    const cause = await task.continueWith({ ...waiting, ...alone, whole: waiting.trial })
    if (typeof cause === 'string') context.repeat(cause, waiting.difference)
    return { cause }
  },
}

async function reproduceAlone({
  waiting: { difference, trial },
  context: { sides, known },
  investigation: { settings, oracles },
}: TriageTask): Promise<Pick<WaitingDifference, 'trial' | 'difference' | 'others'> | undefined> {
  const { plan } = trial.evidence
  // Confirmation must know what the other oracles find, so that it can ignore that.
  const judges = comparesServers(difference.oracle, trial.evidence) ? [difference.oracle] : oracles
  const needs = getRerunNeeds(difference.key, difference.mismatch.stepIndex !== undefined)
  for (const steps of listGuesses(difference)) {
    const smaller = normalizePlan({ ...plan, steps })
    if (!smaller || (steps.length === plan.steps.length && !difference.data?.owner)) continue
    const rerun = await tryPlan(smaller, sides, judges, settings)
    const { all } = listCaseDifferences(rerun, sides.profile, known)
    const same = all.find(({ key }) => hasNeeds(needs, key))
    if (same) return { trial: rerun, difference: same, others: all }
  }
  return undefined
}

/** Smallest first, without repeats. */
function listGuesses(difference: CaseDifference): readonly (readonly Step[])[] {
  const all = difference.data ? listGuessesForState(difference) : listGuessesForStep(difference)
  const isSame = (one: readonly Step[], other: readonly Step[] = []): boolean =>
    one.length === other.length && one.every((step, at) => step === other[at])
  return all.filter((one, at) => !isSame(one, all[at - 1]))
}

function listGuessesForState({ data, evidence, mismatch }: CaseDifference): (readonly Step[])[] {
  const { steps } = evidence.plan
  const own = data?.owner ? keepOwnSteps(steps, data.owner.number) : steps
  const slice = addAborts([...generateStateSlices(own, mismatch)].at(-1) ?? own, own, evidence)
  const smallest = slice.map((step) => keepOwnRows(step, data?.owner))
  // Otherwise an unreduced finding would be named after a variation that it does not need.
  return [removeVariations({ ...evidence.plan, steps: smallest }).steps, smallest, own]
}

function listGuessesForStep(difference: CaseDifference): (readonly Step[])[] {
  const { evidence, mismatch } = difference
  const { stepIndex } = mismatch
  if (stepIndex === undefined || evidence.plan.clients) return []
  const owner = findOwner(difference)
  const upToIt = truncateEvidenceAfterStep(evidence, stepIndex).plan.steps
  const own = owner ? keepOwnSteps(upToIt, owner.number) : upToIt
  const last = own.slice(-1)
  const slices = [...generateDependencySlices(own)]
  const [smallest = own] = slices
  const needed = addAborts(slices.at(-1) ?? own, own, evidence)
  const isQuery = (step: Step): boolean => step.kind === 'statement' && isRead(getStepSql(step))
  // A query that names no object of the case seldom needs its settings.
  const isAlone = last.every(isQuery) && !smallest.some((step) => /^CREATE/i.test(getStepSql(step)))
  const guesses = [...(isAlone ? [last] : []), smallest, needed].map((steps) =>
    steps.map((step) => keepOwnRows(step, owner)),
  )
  return owner ? [...guesses, own] : guesses
}

/** A statement that aborts its transaction matters to the later ones, whatever objects it names. */
function addAborts(slice: readonly Step[], own: readonly Step[], { plan, reference }: Evidence) {
  const aborts = plan.steps.filter(
    (_, at) => reference.records[at]?.status === 'E' && statusBefore(reference, at) === 'T',
  )
  const kept = new Set([...slice, ...aborts])
  return aborts.length === 0 ? slice : own.filter((step) => kept.has(step))
}

/** A shared table starts with the rows of all combinations. The first value of each is its key. */
function keepOwnRows(step: Step, owner: CombinationLabel | undefined): Step {
  if (step.kind !== 'statement' || step.statement.combination || !owner?.rows) return step
  const [, first, last] = owner.rows
  const [, start, list = ''] = /^(INSERT INTO .*? VALUES )\((.*)\)$/s.exec(step.statement.sql) ?? []
  const rows = list.split('), (').filter((row) => {
    const key = Number(/\d+/.exec(row))
    return first <= key && key <= last
  })
  if (!start || rows.length === 0) return step
  return { ...step, statement: { ...step.statement, sql: `${start}(${rows.join('), (')})` } }
}
