import { compareOutcomes } from '../compare/compare-outcomes.js'
import { type Difference, describeOutcome } from '../compare/describe.js'
import { clipLine } from '../core/clip.js'
import { LOST_SINCE } from '../core/compat/findings.js'
import { TargetLost } from '../core/errors.js'
import type { Evidence, History, StepRecord } from '../core/history.js'
import { lateAnswer, type Outcome } from '../core/outcome.js'
import type { Plan } from '../core/plan.js'
import type { Profile } from '../core/profile.js'
import type { Mismatch, Oracle } from '../core/verdict.js'
import type { CutShort } from '../execute/both-sides/cut-short.js'
import { executeOnTarget } from '../execute/both-sides/one-side.js'
import { findFirstMismatch, judgeWithOracles } from '../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../execute/both-sides/trial-settings.js'
import { endsConnection } from '../execute/ends-connection.js'
import type { LostConnection } from '../execute/execute.js'
import { type FoundMismatch, getCulpritSql } from './identity/signature.js'
import type { JointLoss } from './joint-loss.js'
import { unanswered } from './unanswered.js'

/** Describes a lost connection as a mismatch, using the reference's result if it is available. */
export function buildLossMismatch(
  { records, inFlight }: JointLoss,
  profile: Profile,
  reference?: StepRecord,
): Mismatch {
  const last = records.at(-1)
  const index = (last?.outcomes.length ?? 1) - 1
  // An endpoint may respond and then close the connection.
  const answer = reference?.outcomes[index] ?? reference?.outcomes.at(-1)
  const rules = { comparison: { rows: 'none', because: '' }, profile } as const
  const compared = compareOutcomes(answer, last?.outcomes[index], rules)
  const difference =
    compared.kind === 'different' ? compared.difference : describeNoResponse(last?.outcomes[index])
  const left = answer ? {} : { reference: 'not compared' }
  const joint = inFlight && { facts: { ...difference.facts, inFlight } }
  const place = { stepIndex: last?.stepIndex, ignored: [] }
  return { kind: 'mismatch', ...difference, ...left, ...joint, ...place }
}

function describeNoResponse(outcome: Outcome | undefined): Difference {
  const summary = 'the statement got no response'
  return {
    mismatch: 'hang',
    code: 'no-response',
    summary,
    reference: '',
    subject: describeOutcome(outcome),
  }
}

/** Every statement that starts within a run's duration gets this long before the time limit cuts it off. */
const CUT_HANG_MS_MIN = 5_000

/** Describes a statement that the time limit has cut off as one that timed out. Undefined if it had too little time. */
export function toHang({ plan, records }: LostConnection): LostConnection | undefined {
  const last = records.at(-1)
  const timeoutMs = last ? Number((last.completedNs - last.invokedNs) / 1_000_000n) : 0
  if (!last || timeoutMs < CUT_HANG_MS_MIN) return undefined
  const outcomes = [...last.outcomes.slice(0, -1), lateAnswer({ timeoutMs })]
  return { plan, records: [...records.slice(0, -1), { ...last, outcomes }] }
}

/**
 * Returns the COMMITs at which the subject dropped its connection before any fault was injected.
 * The evidence has the results that later reads imply, so no oracle reports them.
 */
export function listDroppedCommits(evidence: Evidence): readonly LostConnection[] {
  const { subject, sentPlan: plan = evidence.plan } = evidence
  const firstFault = subject.faults?.[0]?.stepIndex ?? Number.POSITIVE_INFINITY
  return subject.records.flatMap((record, at) => {
    if (!record.lostOutcomes || record.stepIndex >= firstFault) return []
    const received = { ...record, outcomes: record.lostOutcomes, status: undefined }
    const records = [...subject.records.slice(0, at), received]
    return endsConnection(plan, records) ? { plan, records } : []
  })
}

export function getLostSql({ plan, records }: LostConnection): string {
  return getCulpritSql(records.at(-1) ?? {}, plan)
}

/**
 * Turns a lost connection into a mismatch, preferring one from the server's log. Also runs the
 * steps that the subject reached on the reference.
 */
export async function judgeLostConnection(
  loss: LostConnection,
  sides: Sides,
  { settings, oracles }: { readonly settings: TrialSettings; readonly oracles: readonly Oracle[] },
): Promise<FoundMismatch> {
  const { reference: target, subject: lost, profile } = sides
  const { records } = loss
  const steps = loss.plan.steps.slice(0, records.length)
  const plan: Plan = { ...loss.plan, steps, clients: undefined }
  const side = { settings, oracles: [], profile }
  const nothing: History = { target: target.facts, records: [], state: [] }
  // The loss is reported even if the reference fails.
  const reference = await executeOnTarget(plan, target, side).catch(() => nothing)
  const subject: History = { target: lost.facts, records, state: [] }
  const evidence: Evidence = { plan, reference, subject }
  const reading = oracles.filter(({ readsLog }) => readsLog)
  const said = judgeWithOracles(evidence, sides, reading)
  const reported = findFirstMismatch(said)
  if (reported) return { trial: said, ...reported }
  const mismatch = buildLossMismatch(loss, profile, reference.records[records.length - 1])
  const trial = { evidence, verdicts: [{ oracle: unanswered, verdict: mismatch }] }
  return { trial, oracle: unanswered, mismatch }
}

/** Describes what was observed and what happened since, without claiming a cause. */
export function describeObservation(
  { summary }: Pick<Mismatch, 'summary'>,
  because: CutShort | undefined,
  isLast = true,
): string {
  if (!(because instanceof TargetLost)) return `${summary}; time ran out before a rerun`
  return isLast
    ? `${summary}${LOST_SINCE}${lowercaseFirstLetter(because.reason)}`
    : `${summary}; the server kept running, but became unreachable before a rerun`
}

const IN_FLIGHT_SHOWN_MAX = 300

/** Names the statements of the concurrent cases, any of which may have crashed the server. */
export function listInFlight({ facts }: Pick<Mismatch, 'facts'>): string {
  const all = facts?.inFlight?.map((one) => clipLine(one, IN_FLIGHT_SHOWN_MAX))
  return all ? `; in flight were ${all.join(' and ')}` : ''
}

/**
 * Lowercases the first letter of a reason such as `Nothing listens on ...`, so that it fits into a
 * sentence. Acronyms are kept.
 */
function lowercaseFirstLetter(text: string): string {
  return /^[A-Z][a-z]* /.test(text) ? text.charAt(0).toLowerCase() + text.slice(1) : text
}
