import { severityRank } from '../../core/severity.js'
import { recurs } from '../../execute/both-sides/recurrence.js'
import { investigateMismatch } from '../confirm/investigate.js'
import { isolateDifference } from '../confirm/isolate.js'
import { tryOnBaseline } from '../excuse/baseline.js'
import { listCaseDifferences } from '../group/differences.js'
import type { WaitingDifference } from '../group/queue.js'
import { isHypothesisConfirmed } from './blame/diagnosis.js'
import { replaceWithNoOps } from './blame/hypotheses.js'
import { listEarlierWrites } from './blame/missed-write.js'
import {
  type Cause,
  type Explanation,
  runPlan,
  searchCause,
  type TriageTask,
} from './explanation.js'
import {
  labelAsStale,
  probeStaleResult,
  STALE_RESULT_BUGS,
  type StaleResultBug,
  tryWorkaround,
} from './stale-answers.js'

/** Recognizes a result that was correct earlier, whose symptom varies with the statement. */
export const staleResult: Explanation = {
  async explain(task) {
    for (const bug of STALE_RESULT_BUGS) {
      const cause = await searchCause(task, (limited) => findStaleCause(limited, bug))
      if (cause) return { cause }
    }
    return undefined
  },
}

/**
 * Attributes the difference to a stale-result bug if the probe detects that bug and its
 * workaround removes the difference. The finding reports the probe. Any other bug in the case
 * still shows in the run with the workaround.
 */
async function findStaleCause(
  task: TriageTask,
  staleness: StaleResultBug,
): Promise<Cause | undefined> {
  const { context, waiting, investigation } = task
  const { difference, trial } = waiting
  const isAnswered = severityRank(difference.key.kind) !== severityRank('crash')
  if (!isAnswered || !staleness.mayCause(difference, context.sides)) return undefined
  const where = { ...context, investigation }
  const asked = context.stale.has(staleness) ? undefined : await probeStaleResult(staleness, where)
  if (!asked && !context.stale.get(staleness)) {
    context.stale.set(staleness, undefined)
    return undefined
  }
  const without = await tryWorkaround(staleness, waiting, where)
  if (!without || (context.known.hasDiagnosis && !(await isStale(task)))) return undefined
  if (asked)
    context.stale.set(staleness, await reportProbe(task, staleness, { ...waiting, ...asked }))
  const cause = context.stale.get(staleness)
  if (!cause) return undefined
  if (typeof cause === 'string') context.again(cause, task.waiting, true)
  else context.follows(cause, trial, difference.mismatch.stepIndex ?? Infinity)
  await context.consider(without)
  return cause
}

/** A lagging node may lack this many writes. */
const MISSED_WRITES_MAX = 8

/**
 * A flaky bug also vanishes with the workaround. A stale result recurs without it, or is what the reference returns
 * before the latest writes.
 */
async function isStale(task: TriageTask): Promise<boolean> {
  const { found, context, investigation } = task
  const again = await runPlan(task, found.trial.evidence.plan)
  const { all } = listCaseDifferences(again, context.sides.profile)
  if (all.some((one) => recurs({ ...one, trial: again }, found))) return true
  const { plan } = found.trial.evidence
  const writes = listEarlierWrites(plan, found.mismatch.stepIndex).slice(-MISSED_WRITES_MAX)
  const simulation = { ...investigation, sides: context.sides }
  for (let count = 1; count <= writes.length; count += 1) {
    const earlier = { plan: replaceWithNoOps(plan, writes.slice(-count)) }
    if (await isHypothesisConfirmed(earlier, found, simulation)) return true
  }
  return false
}

async function reportProbe(task: TriageTask, staleness: StaleResultBug, asked: WaitingDifference) {
  const { context, investigation } = task
  const alone = await isolateDifference(asked, { ...context, investigation })
  const how = { ...investigation, oracles: alone.oracles }
  const found = await investigateMismatch(alone, context.origin, context.sides, how)
  if (found.kind !== 'finding') return undefined
  const finding = labelAsStale(staleness, found, task.waiting.trial.evidence.plan)
  return context.conclude(
    task.waiting,
    await tryOnBaseline(finding, how, { ...alone, trial: found.trial, mismatch: found.mismatch }),
  )
}
