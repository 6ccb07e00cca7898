import type { History } from '../../core/history.js'
import { isLivenessCheck, truncateWithLivenessCheck } from '../../core/liveness-check.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../../execute/both-sides/trial-settings.js'
import { unanswered } from '../../execute/both-sides/unanswered.js'
import { findLostOutcome } from '../../execute/ends-connection.js'
import { hasReconnected, listCaseDifferences } from '../group/differences.js'
import type { WaitingDifference } from '../group/queue.js'
import type { TriageContext } from './isolate.js'
import { judgeLostConnection } from './lost-connection.js'

/**
 * Bisects for the statement after whose response the server exits. Returns undefined if the server
 * survives all steps before the lost one.
 */
export async function locateDelayedCrash(
  waiting: WaitingDifference,
  { sides, known, investigation: { oracles, settings } }: TriageContext,
): Promise<WaitingDifference | undefined> {
  const { mismatch, evidence } = waiting.difference
  const { stepIndex = 0 } = mismatch
  if (mismatch.mismatch !== 'crash' || hasReconnected(waiting.difference)) return undefined
  const endingAfter = async (stepCount: number): Promise<Trial | undefined> => {
    const plan = truncateWithLivenessCheck(evidence.plan, stepCount)
    const trial = plan && (await tryPlan(plan, sides, oracles, settings))
    const check = trial?.evidence.subject.records[stepCount]
    return check && findLostOutcome(check) && trial
  }
  let trial = await endingAfter(stepIndex)
  for (let [alive, ended] = [0, stepIndex]; trial && ended - alive > 1;) {
    const middle = Math.floor((alive + ended) / 2)
    const shorter = await endingAfter(middle)
    ;[alive, ended, trial] = shorter ? [alive, middle, shorter] : [middle, ended, trial]
  }
  if (!trial) return undefined
  const { plan } = trial.evidence
  const { all } = listCaseDifferences(trial, sides.profile, known)
  const difference = all.find(
    ({ key, mismatch }) => key.kind === 'crash' && isLivenessCheck(plan, mismatch.stepIndex),
  )
  return difference && { difference, others: all, trial, from: waiting.from }
}

/** Returns the outcome of the first end-state query that got no response. */
export function findEndStateLoss({ state }: History) {
  const outcomes = state.map((one) => ('outcome' in one ? one.outcome : undefined))
  return outcomes.find((one) => one?.kind === 'unknown')
}

/**
 * If only the end-state queries got no response, reruns the case with a liveness check at the end.
 * If the server does not come back, the check is recorded as lost.
 */
export async function checkCrashAfterCase(
  { evidence: { plan: whole, subject, concurrent } }: Trial,
  sides: Sides,
  settings: TrialSettings,
): Promise<Trial | undefined> {
  const lost = findLostOutcome({ outcomes: [findEndStateLoss(subject) ?? []].flat() })
  const stepIndex = whole.steps.length
  const isNew = lost && !concurrent && !subject.records.some((one) => findLostOutcome(one))
  const plan = isNew && truncateWithLivenessCheck(whole, stepIndex)
  const last = subject.records.at(-1)
  if (!plan || !last) return undefined
  const again = await ignoreLossOrInterrupt(() => tryPlan(plan, sides, [unanswered], settings))
  if (again) return again
  const records = [...subject.records, { ...last, stepIndex, outcomes: [lost] }]
  return (await judgeLostConnection({ plan, records }, sides, { settings, oracles: [] })).trial
}
