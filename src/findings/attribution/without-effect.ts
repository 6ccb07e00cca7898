import { isOfRows } from '../../model/gravity.js'
import type { History, StepRecord } from '../../model/history.js'
import { statement } from '../../model/statement.js'
import { statementKind } from '../../sql/statement-kind.js'
import { isAbsent } from '../../targets/absent.js'
import { unlessCutShort } from '../../trial/cut-short.js'
import { execute, type Sides, type TrialSettings } from '../../trial/trial.js'
import { differencesIn } from '../differences.js'
import { isOfReporting } from '../identity/difference-key.js'
import type { FoundMismatch } from '../identity/signature.js'

/** A smallest case has fewer. One that has more was not reduced to its end. */
const TRIED_MAX = 5

/** A smallest case has one row, so any fault in these would look as if the whole statement had no effect. */
const OF_ROWS = /^(?:SELECT|INSERT|UPDATE|DELETE|MERGE|COPY|CREATE TABLE|CREATE SCHEMA|ATTACH)$/

/**
 * Says which earlier statement has had no effect on the subject, such as SET or ROLLBACK: without it, the reference
 * answers as the subject did. Such a fault looks different in every statement that shows it.
 */
export async function statementWithoutEffect(
  { trial: { evidence }, oracle, mismatch: { mismatch, stepIndex } }: FoundMismatch,
  { reference, profile }: Sides,
  settings: TrialSettings,
): Promise<string | undefined> {
  const { plan } = evidence
  // A tag or the state of a transaction says nothing of what the statements before it have done.
  const showsEffect = isOfRows(mismatch) || mismatch === 'outcome' || mismatch === 'error-class'
  if (!showsEffect || isAbsent(reference.facts) || stepIndex === undefined) return undefined
  const acting = plan.steps
    .slice(0, stepIndex)
    .flatMap((step, at) =>
      step.kind === 'statement' && !OF_ROWS.test(statementKind(step.statement.sql))
        ? { step, at }
        : [],
    )
  for (const { step, at } of acting.slice(-TRIED_MAX).reverse()) {
    if (opensTransaction(evidence.subject, at)) continue
    const steps = plan.steps.with(at, { ...step, statement: statement('SELECT 0') })
    const side = { scope: settings.nextScope(), settings, oracles: [], profile }
    const without = await unlessCutShort(() => execute({ ...plan, steps }, reference, side))
    const answer = without?.records[stepIndex]
    if (!answer) return undefined
    const records = evidence.reference.records.with(stepIndex, answer)
    const asIf = { ...evidence, reference: { ...evidence.reference, records } }
    const verdict = oracle.judge(asIf, profile)
    const { all, blockedAt } = differencesIn(
      { evidence: asIf, verdicts: [{ oracle, verdict }] },
      profile,
    )
    const isAlike = all.every(({ key }) => key.kind !== mismatch && isOfReporting(key))
    if (!isAlike || blockedAt !== undefined || verdict.kind === 'inconclusive') continue
    // Two errors of one class may say the opposite: that there is no transaction, and that it is aborted.
    const [right, said] = [answer, evidence.subject.records[stepIndex]].map(errorIn)
    if (right !== undefined && !said?.includes(right)) continue
    const kind = statementKind(step.statement.sql)
    const isSecond = acting.some(
      (one) =>
        one.at < at &&
        one.step.statement.sql === step.statement.sql &&
        one.step.session === step.session,
    )
    return `${isSecond ? 'a second' : 'an earlier'} ${kind} has no effect`
  }
  return undefined
}

/** Whether the subject reports an open transaction after this step and none before. Then the BEGIN has had an effect. */
function opensTransaction({ records }: History, at: number): boolean {
  const { session, status } = records[at] ?? {}
  const before = records.slice(0, at).findLast((one) => one.session === session)
  return status === 'T' && (before?.status ?? 'I') === 'I'
}

/** The first line of the error, without its class, which a server may put in its own words. */
function errorIn(record: StepRecord | undefined): string | undefined {
  const outcome = record?.outcomes.at(-1)
  if (outcome?.kind !== 'error') return undefined
  return outcome.message.split('\n', 1)[0]?.replace(/^[\w ]+ Error: /, '')
}
