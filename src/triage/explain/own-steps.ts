import type { CombinationLabel } from '../../core/combination.js'
import { LOCATION } from '../../core/mismatch-location.js'
import type { Step } from '../../core/plan.js'
import { tryPlan } from '../../execute/both-sides/trial.js'
import type { CaseDifference } from '../group/case-difference.js'
import { listCaseDifferences } from '../group/differences.js'
import type { WaitingDifference } from '../group/queue.js'
import { generateStateSlices } from '../reduce/plans/state-slice.js'
import { normalizePlan } from '../reduce/plans/tidy.js'
import {
  type Explanation,
  retryUntilReachable,
  searchCause,
  type TriageTask,
} from './explanation.js'

/** If a final state has several differences, each is triaged with only the steps that it depends on. */
export const ownSteps: Explanation = {
  async explain(task) {
    const { context, waiting } = task
    const { data, mismatch } = waiting.difference
    if (!data?.owner && !mismatch[LOCATION]?.part) return undefined
    const alone = await retryUntilReachable(task, () => searchCause(task, reproduceAlone))
    if (!alone) return undefined
    const narrowed = { ...waiting, ...alone, whole: waiting.trial }
    const skipsReduction = data?.owner !== undefined && context.isCrowded
    const cause = await task.continueWith(narrowed, { skipsReduction })
    if (typeof cause === 'string' && skipsReduction) context.reduceLater(cause, narrowed)
    if (typeof cause === 'string') context.repeat(cause, waiting.difference)
    return { cause }
  },
}

async function reproduceAlone({
  waiting: { difference, trial },
  context: { sides, known },
  investigation: { settings },
}: TriageTask): Promise<Pick<WaitingDifference, 'trial' | 'difference' | 'others'> | undefined> {
  const { plan } = trial.evidence
  for (const steps of listGuesses(difference)) {
    const smaller = normalizePlan({ ...plan, steps })
    if (!smaller || (steps.length === plan.steps.length && !difference.data?.owner)) continue
    const rerun = await tryPlan(smaller, sides, [difference.oracle], settings)
    const { all } = listCaseDifferences(rerun, sides.profile, known)
    const same = all.find(
      ({ data, key }) =>
        data?.object === difference.data?.object &&
        data?.owner?.number === difference.data?.owner?.number &&
        key.effect === difference.key.effect,
    )
    if (same) return { trial: rerun, difference: same, others: all }
  }
  return undefined
}

/** Smallest first, without repeats. */
function listGuesses({ data, evidence, mismatch }: CaseDifference): readonly (readonly Step[])[] {
  const number = data?.owner?.number
  const own = evidence.plan.steps.filter(
    (step) =>
      number === undefined ||
      step.kind !== 'statement' ||
      (step.statement.combination?.number ?? number) === number,
  )
  const slice = [...generateStateSlices(own, mismatch)].at(-1) ?? own
  const smallest = slice.map((step) => keepOwnRows(step, data?.owner))
  return smallest.every((step, at) => step === own[at]) && smallest.length === own.length
    ? [own]
    : [smallest, own]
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
