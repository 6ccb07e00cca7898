import { isDataMismatch } from '../../core/severity.js'
import type { CaseDifference } from '../group/case-difference.js'
import { type Replay, replayInterleaved, replaySerially } from '../reduce/lockstep.js'
import { type Cause, type Explanation, searchCause, type TriageTask } from './explanation.js'

export const concurrentClients: Explanation = {
  explain: async (task) =>
    task.found.trial.evidence.concurrent && { cause: await triageConcurrent(task) },
}

/** Concurrent clients cannot be reduced, but a serial replay of their statements can. Its mismatches join the queue. */
async function triageConcurrent(task: TriageTask): Promise<Cause | undefined> {
  const { context, found } = task
  const kind = found.mismatch.mismatch
  const serial = await tryReplay(task, replaySerially)
  const cause = serial && (context.findCause(serial) ?? (await context.triageNow(serial)))
  const isReduced = serial?.key.kind === kind
  if (cause && (isReduced || typeof cause !== 'string')) {
    context.again(cause, task.waiting, true)
    return cause
  }
  const own = await task.report()
  if (!serial && isDataMismatch(kind) && typeof own === 'string')
    await tryReplay(task, replayInterleaved)
  return own
}

/**
 * Runs a replay and queues its differences, provided that its mismatch has a known cause or
 * reproduces twice.
 */
async function tryReplay(
  task: TriageTask,
  order: typeof replayInterleaved,
): Promise<CaseDifference | undefined> {
  const { context, found } = task
  const replay = () =>
    searchCause(task, ({ investigation }) => order(found, { ...context, investigation }))
  const first = await replay()
  if (!first) return undefined
  if (
    !context.findCause(first.difference) &&
    buildKindAndStepKey(first) !== buildKindAndStepKey(await replay())
  )
    return undefined
  await context.consider(first.trial)
  return first.difference
}

function buildKindAndStepKey(shown: Replay | undefined): string {
  const { mismatch, stepIndex } = shown?.difference.mismatch ?? {}
  return JSON.stringify([mismatch, stepIndex])
}
