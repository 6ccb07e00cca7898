import { endsConnection } from '../execute/ends-connection.js'
import { compareOutcomes } from '../judge/compare-outcomes.js'
import { defineOracle } from '../judge/define.js'
import { waitsForAnother } from '../judge/waits.js'
import type { Evidence, StepRecord } from '../model/history.js'
import type { Outcome } from '../model/outcome.js'
import type { Profile } from '../model/profile.js'
import { type Mismatch, type Verdict, verdictOf } from '../model/verdict.js'

/** Compares only whether both sides answer. */
const ANY = { rows: 'none', because: 'there is no answer' } as const

/**
 * An oracle for a single fault, used in every run: a statement that the subject never answered, because its connection
 * was closed, its process ended or its timeout expired; or one with which the subject violated the protocol. It has the
 * name of the differential oracle, which reports the same fault, so that the finding has the same id in every run.
 */
export const unanswered = defineOracle({
  name: 'differential',
  summary: 'The subject answers every statement that the reference answers.',
  judge: judgeEach,
})

export function isUnanswered({ mismatch }: Pick<Mismatch, 'mismatch'>): boolean {
  return mismatch === 'crash' || mismatch === 'hang'
}

/** Whether it is a finding although it was seen only once: the server has ended, or says itself what is wrong. */
export function isSureAtOnce({ mismatch }: Pick<Mismatch, 'mismatch'>): boolean {
  return isUnanswered({ mismatch }) || mismatch === 'server-report'
}

/**
 * Judges the statements without an answer, up to the first after which the session did not go on with a new connection: later
 * ones are its consequences.
 */
function judgeEach(evidence: Evidence, profile: Profile): Verdict {
  const { records } = evidence.subject
  const silent = records.filter(({ outcomes }) => outcomes.some(isNoAnswer))
  const last = silent.findIndex(({ isReopened }) => !isReopened)
  const independent = last < 0 ? silent : silent.slice(0, last + 1)
  return verdictOf(independent.flatMap((record) => mismatchAt(record, evidence, profile) ?? []))
}

function mismatchAt(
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

function isNoAnswer({ kind }: Outcome): boolean {
  return kind === 'unknown' || kind === 'violation'
}
