import type { KnownCase } from '../accepted/known-case.js'
import { WriteKind } from '../identity/write-kind.js'
import { attachWrongWrite, findWrongWriteOfKind, isStillWrong } from '../investigate/wrong-write.js'
import { mayFollowWrite } from '../symptoms.js'
import { type Explanation, retryUntilReachable, runPlan, type TriageTask } from './explanation.js'
import { reportStrayData } from './stray-data.js'

/** Traces wrong rows to the write that left them. */
export const earlierWrite: Explanation = {
  async explain(task) {
    const cause = await findKnownWrite(task)
    return cause && { cause }
  },
  refine: (finding, { context: { sides }, investigation }) =>
    attachWrongWrite(finding, { sides, investigation }),
  // The wrong rows of a write may mask a second bug, so the case runs again without such writes.
  async uncover(task, finding) {
    if (!finding?.write) return undefined
    const { write, reduction, case: reduced } = finding
    const kind = new WriteKind(reduced.plan, write.stepIndex, reduction?.minimal === true)
    return runPlan(task, kind.leftOutOf(task.waiting.trial.evidence.plan))
  },
}

/**
 * Returns the known difference with `after=` whose write left wrong rows in this case. The case
 * is then rerun without those writes, to reveal any other bug in it.
 */
export async function findKnownWrite(task: TriageTask): Promise<KnownCase | undefined> {
  const { difference, trial } = task.waiting
  if (!mayFollowWrite(difference.key)) return undefined
  const write = await retryUntilReachable(task, () => findWrongWrite(task))
  if (!write) return undefined
  await retryUntilReachable(task, () => reportStrayData(task))
  task.context.follows(write.cause, trial, write.stepIndex)
  await task.context.consider(await runPlan(task, write.kind.leftOutOf(trial.evidence.plan)))
  return write.cause
}

async function findWrongWrite(task: TriageTask) {
  const search = { sides: task.context.sides, investigation: task.investigation }
  for (const [cause, kind] of task.context.known.writes) {
    const stepIndex = await findWrongWriteOfKind(kind, task.found, search)
    // Once the known bug is fixed, it must not hide a new bug in the same kind of write.
    if (stepIndex !== undefined && (await isStillWrong(kind, search)))
      return { cause, kind, stepIndex }
  }
  return undefined
}
