import { compareOutcomes } from '../../compare/compare-outcomes.js'
import { defineOracle } from '../../compare/define.js'
import { type Difference, describeOutcome, summarizeSides } from '../../compare/describe.js'
import { listToleratedViolations } from '../../compare/outcome-kinds.js'
import { waitsForAnother } from '../../compare/waits.js'
import { type Evidence, endsSession, type StepRecord } from '../../core/history.js'
import { isNoAnswer, type Outcome } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import { type Mismatch, type Verdict, verdictOf } from '../../core/verdict.js'
import { listDroppedCommits } from '../dropped-commits.js'
import { endsConnection } from '../ends-connection.js'
import type { LostConnection } from '../execute.js'
import type { Trial } from './trial-settings.js'

/** Compares only whether both sides respond. */
const ANY = { rows: 'none', because: 'there is no answer' } as const

/**
 * An oracle that every run uses. It reports protocol violations, and statements that the subject
 * never answered because the connection closed, the process exited or the timeout expired. It
 * shares the name of the differential oracle, which reports the same bugs, so that a finding has
 * the same id in every run.
 */
export const unanswered = defineOracle({
  name: 'differential',
  summary: 'The subject responds to every statement that the reference responds to.',
  judgesTenants: true,
  judge: judgeEach,
})

export function isUnanswered({ mismatch }: Pick<Mismatch, 'mismatch'>): boolean {
  return mismatch === 'crash' || mismatch === 'hang'
}

/** Whether one occurrence is enough for a finding: the server crashed, hung or logged the problem itself. */
export function isConclusiveWithoutRerun({ mismatch }: Pick<Mismatch, 'mismatch'>): boolean {
  return isUnanswered({ mismatch }) || mismatch === 'server-report'
}

/**
 * Judges the unanswered statements, up to the first one whose session did not reconnect. Later ones
 * are only its consequences.
 */
function judgeEach(evidence: Evidence, profile: Profile): Verdict {
  const { records } = evidence.subject
  const silent = records.filter(({ outcomes }) => outcomes.some(isNoAnswer))
  const last = silent.findIndex(endsSession)
  const independent = last < 0 ? silent : silent.slice(0, last + 1)
  return verdictOf([
    ...independent.flatMap((record) => findUnansweredMismatch(record, evidence, profile) ?? []),
    ...records.flatMap((_, at) => listToleratedViolations(evidence, at)),
  ])
}

function findUnansweredMismatch(
  subject: StepRecord,
  evidence: Evidence,
  profile: Profile,
): Mismatch | undefined {
  const { records } = evidence.subject
  const at = records.indexOf(subject)
  const { stepIndex, outcomes } = subject
  const index = outcomes.findIndex(isNoAnswer)
  const answers = evidence.reference.records[at]?.outcomes ?? []
  const reference = answers[index] ?? answers.at(-1)
  const compared = compareOutcomes(reference, outcomes[index], { comparison: ANY, profile })
  if (compared.kind !== 'different') return undefined
  const { difference } = compared
  const isMeant =
    difference.mismatch === 'hang'
      ? waitsForAnother(evidence, stepIndex, profile) === undefined
      : difference.mismatch === 'protocol' ||
        endsConnection(evidence.plan, records.slice(0, at + 1))
  return isMeant ? { kind: 'mismatch', ...difference, stepIndex, ignored: [] } : undefined
}

/** Describes a lost connection as a mismatch, using the reference's result if it is available. */
export function buildLossMismatch(
  { records, inFlight }: LostConnection & { readonly inFlight?: readonly string[] },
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
    facts: summarizeSides(undefined, outcome),
    summary,
    reference: '',
    subject: describeOutcome(outcome),
  }
}

/** Returns a trial for each dropped COMMIT, which ends with the missing response. */
export function judgeDroppedCommits(evidence: Evidence, profile: Profile): readonly Trial[] {
  return listDroppedCommits(evidence).map((lost) => {
    const { length } = lost.records
    const plan = { ...lost.plan, steps: lost.plan.steps.slice(0, length) }
    const records = evidence.reference.records.slice(0, length)
    const reference = { target: evidence.reference.target, records, state: [] }
    const subject = { target: evidence.subject.target, records: lost.records, state: [] }
    const verdict = buildLossMismatch(lost, profile, records.at(-1))
    return { evidence: { plan, reference, subject }, verdicts: [{ oracle: unanswered, verdict }] }
  })
}
