import { LOCATION } from '../../core/mismatch-location.js'
import type { KnownCase } from '../excuse/known/known-case.js'
import { reportStrayData } from '../excuse/stray-data.js'
import type { Finding } from '../group/finding.js'
import { WriteKind } from '../group/write-kind.js'
import {
  type Explanation,
  retryUntilReachable,
  runPlan,
  type TriageTask,
  withinBudget,
} from './explanation.js'
import { isLostUnlikeKnown } from './lost-write.js'
import { mayFollowWrite } from './symptoms.js'
import { attachWrongWrite, findWrongWriteOfKind, isStillWrong } from './wrong-write.js'

/** The search in a longer case takes too many reruns to exceed the budget for it. */
const SHORT_CASE_STEPS = 7

/** Whether a short case reads a table that ended wrong. Without its write, it would be reported as a wrong result. */
function decidesHarm(
  { case: { plan }, mismatch }: Finding,
  { waiting, investigation }: TriageTask,
) {
  const isRead = waiting.difference.key.suspects !== undefined && mismatch.stepIndex !== undefined
  return isRead && plan.steps.length <= SHORT_CASE_STEPS && investigation.reduceBudgetMs > 0
}

/** Traces wrong rows to the write that left them. */
export const earlierWrite: Explanation = {
  async explain(task) {
    const cause = (await findAcceptedWrite(task)) ?? (await findReportedWrite(task))
    return cause ? { cause } : undefined
  },
  refine: (finding, task) =>
    attachWrongWrite(finding, {
      sides: task.context.sides,
      investigation: decidesHarm(finding, task)
        ? { ...task.investigation, rerunBudget: undefined }
        : task.investigation,
    }),
  // The wrong rows of a write may mask a second bug, so the case runs again without such writes.
  async uncover(task, finding) {
    if (!finding?.write || task.waiting.difference.data?.owner) return undefined
    const { write, reduction, case: reduced } = finding
    const kind = new WriteKind(
      reduced.plan,
      write.stepIndex,
      reduction?.minimal === true,
      write.effect,
    )
    return runPlan(task, kind.leftOutOf(task.waiting.trial.evidence.plan))
  },
}

/**
 * Returns the known difference with `after=` whose write left wrong rows in this case. The case
 * is then rerun without those writes, to reveal any other bug in it.
 */
async function findAcceptedWrite(task: TriageTask): Promise<KnownCase | undefined> {
  const { context, waiting } = task
  const { difference, trial } = waiting
  if (!mayFollowWrite(difference.key)) return undefined
  const search = buildSearch(task)
  const write = await retryUntilReachable(task, async () => {
    for (const [cause, kind] of context.known.writes) {
      const stepIndex = await findWrongWriteOfKind(kind, task.found, search)
      // Once the known bug is fixed, it must not hide a new bug in the same kind of write.
      if (stepIndex === undefined || !(await isStillWrong(kind, search))) continue
      const { evidence } = task.found.trial
      if (!(await isLostUnlikeKnown(kind, { evidence, stepIndex }, search)))
        return { cause, kind, stepIndex }
    }
    return undefined
  })
  if (!write) return undefined
  await retryUntilReachable(task, () => reportStrayData(task))
  if (difference.mismatch[LOCATION]?.part) context.again(write.cause, waiting, true)
  else context.follows(write.cause, trial, write.stepIndex)
  await context.consider(await runPlan(task, write.kind.leftOutOf(trial.evidence.plan)))
  return write.cause
}

/** Returns the finding whose kind of write left wrong rows in this case too, with the same effect. */
async function findReportedWrite(task: TriageTask): Promise<string | undefined> {
  const { context, waiting } = task
  const { key, data } = waiting.difference
  if (!key.suspects) return undefined
  const write = await retryUntilReachable(task, () =>
    withinBudget(task, async (limited) => {
      for (const one of context.reportedWrites) {
        const search = buildSearch(limited)
        if ((await findWrongWriteOfKind(one.kind, task.found, search)) !== undefined) return one
      }
      return undefined
    }),
  )
  if (!write) return undefined
  context.again(write.cause, { ...waiting, alike: undefined }, true)
  context.repeat(write.cause, waiting.difference)
  const rest = write.kind.leftOutOf(waiting.trial.evidence.plan)
  const rerun = !data?.owner && (await withinBudget(task, (limited) => runPlan(limited, rest)))
  if (rerun) await context.consider(rerun)
  return write.cause
}

function buildSearch({ context: { sides }, investigation, waiting: { difference } }: TriageTask) {
  const isOfNodes = difference.key.kind === 'nodes'
  return { sides, investigation, isOfNodes, objects: difference.data && [difference.data.object] }
}
