import { listComparableStates } from '../../compare/state-mismatch.js'
import type { Evidence } from '../../core/history.js'
import { parseKey, qualifyKey } from '../../core/state.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import {
  type Explanation,
  retryUntilReachable,
  runPlan,
  type TriageTask,
} from '../explain/explanation.js'
import { findRequestFailure, listWrongKeys } from '../key/request.js'
import { splitIntoSimpleQueries } from '../reduce/plans/delivery.js'

/**
 * An entry for a batch's missing responses covers no lost write. If the batch's tables are just as wrong when
 * its statements are sent one at a time, the batch is not the cause, and that rerun is judged in its place.
 */
export const knownBatch: Explanation = {
  async explain(task) {
    const { context, waiting } = task
    const { key, mismatch, evidence } = waiting.difference
    if (key.request || mismatch.code !== 'missing-results') return undefined
    const request = findRequestFailure(mismatch, evidence, { hasKeptWrites: true })
    const cause = context.known.find({ ...key, request })
    const split =
      cause && (await retryUntilReachable(task, () => reproduceDamageWithoutBatch(task)))
    if (!cause || !split) return undefined
    context.again(cause, waiting, true)
    await context.consider(split)
    return { cause }
  },
}

async function reproduceDamageWithoutBatch(task: TriageTask): Promise<Trial | undefined> {
  const { mismatch, evidence } = task.waiting.difference
  const { plan } = evidence
  const { stepIndex = -1 } = mismatch
  const step = plan.steps[stepIndex]
  const wrong = step && listWrongKeys(step, evidence)
  if (!wrong) return undefined
  const parts = splitIntoSimpleQueries(step)
  if (parts.length < 2) return undefined
  const split = await runPlan(task, {
    ...plan,
    steps: plan.steps.toSpliced(stepIndex, 1, ...parts),
  })
  const stillWrong = new Set(listWrongKeys(step, split.evidence))
  const [before, after] = [evidence, split.evidence].map(readServerObjects)
  const isAsWrong = (name: string): boolean => {
    const { key, point } = parseKey(name)
    const moved =
      point !== undefined && point > stepIndex ? qualifyKey(key, point + parts.length - 1) : name
    return stillWrong.has(moved) && before?.get(name) === after?.get(moved)
  }
  return wrong.every(isAsWrong) ? split : undefined
}

function readServerObjects({
  reference,
  subject,
}: Evidence): ReadonlyMap<string, string> | undefined {
  return listComparableStates(reference, subject)[1]?.objects
}
