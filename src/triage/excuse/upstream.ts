import { internalErrors } from '../../../oracles/internal-errors/internal-errors.js'
import type { Evidence } from '../../core/history.js'
import type { CaseId } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { mismatchesIn } from '../../core/verdict.js'
import { isCrashOrInternalError, isStandalone } from '../../execute/both-sides/reference-crash.js'
import { isolateReference, judgeReference } from '../../execute/both-sides/shared-mismatches.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { dropListeners } from '../../execute/both-sides/trial-settings.js'
import { unanswered } from '../../execute/both-sides/unanswered.js'
import { NOT_RUN } from '../../execute/replies.js'
import { NOT_TRIAGED } from '../../report/findings.js'
import { statementKind } from '../../sql/statement-kind.js'
import { absentTarget } from '../../targets/absent.js'
import { investigateMismatch } from '../confirm/investigate.js'
import type { FindingsOptions, FindingsRecord } from '../findings-options.js'
import { listCaseDifferences } from '../group/differences.js'
import type { Finding } from '../group/finding.js'
import type { WaitingDifference } from '../group/queue.js'
import { buildUnreduced } from '../group/unreduced.js'
import { getCulpritSql } from '../key/culprit.js'
import { buildMessageTemplate } from '../key/message-template.js'
import type { VariantBug } from './variant-bugs.js'

/** Lists the reference's own bugs in a trial, each as a trial with the reference as its subject. */
export function findUpstreamBugs(
  { evidence, verdicts }: Trial,
  profile: Profile,
): readonly Trial[] {
  if (evidence.concurrent || !isStandalone(evidence.reference)) return []
  const alone = isolateReference(evidence)
  const failed = embedFailedCheck(evidence)
  for (const oracle of [internalErrors, unanswered]) {
    const [verdict] = mismatchesIn(oracle.judge(failed, profile))
    if (verdict) return [{ evidence: failed, verdicts: [{ oracle, verdict }] }]
  }
  return verdicts.flatMap(({ oracle }) => {
    const [verdict] = judgeReference(oracle, evidence, profile)
    return verdict ? [{ evidence: alone, verdicts: [{ oracle, verdict }] }] : []
  })
}

/** If an oracle's query crashed the reference, makes that query the last step, so that it can be reduced. */
function embedFailedCheck(evidence: Evidence): Evidence {
  const { plan, reference } = evidence
  const { check, outcome } =
    reference.checks?.find((one) => isCrashOrInternalError(one.outcome)) ?? {}
  if (!check || !outcome) return isolateReference(evidence)
  const { session, statement, after } = check
  const steps = plan.steps.slice(0, after + 1)
  const record = { ...NOT_RUN, stepIndex: steps.length, session, outcomes: [outcome] }
  return isolateReference({
    ...evidence,
    plan: { ...plan, steps: [...steps, { kind: 'statement', session, statement }] },
    reference: { ...reference, records: [...reference.records.slice(0, steps.length), record] },
  })
}

type WaitingBug = WaitingDifference & Omit<VariantBug, 'trial'>

/** Reduces and reports the bugs of the reference. It sends nothing to the subject, and its findings do not fail a run. */
export class UpstreamFindings {
  /** The mismatches that wait for triage, by symptom. */
  private readonly waiting = new Map<string, WaitingBug[]>()
  /** The ids of the reported findings, by symptom. */
  private readonly ids = new Map<string, string>()
  private readonly sides: Sides

  constructor(
    { reference, profile }: Sides,
    private readonly options: FindingsOptions,
    private readonly record: FindingsRecord,
  ) {
    this.sides = { reference: absentTarget, subject: reference, profile }
  }

  get waitingCount(): number {
    return this.waiting.size
  }

  consider(whole: Trial, from: CaseId): void {
    const { sides } = this
    const { profile, version } = sides.subject.facts
    const sentence =
      profile === 'ducklake'
        ? `upstream: the DuckLake client (${version}) has this bug, so the catalog server is not at fault`
        : `upstream: standalone DuckDB ${version} has this bug, so the subject is not at fault`
    for (const trial of findUpstreamBugs(whole, sides.profile))
      this.add({ trial, sides, attribution: { sentence } }, from)
  }

  add(bug: VariantBug, from: CaseId): void {
    const [difference] = listCaseDifferences(bug.trial, bug.sides.profile).all
    if (!difference) return
    const seen = { ...bug, difference, others: [], from }
    const symptom = formatSymptom(seen)
    const id = this.ids.get(symptom)
    if (id !== undefined) this.record.again(id, seen)
    else this.waiting.set(symptom, [...(this.waiting.get(symptom) ?? []), seen])
  }

  /** Triages the oldest symptom. Throws TargetLost and Interrupted. */
  async next(limitMs: number): Promise<void> {
    const [[seen] = []] = this.waiting.values()
    if (!seen) return
    const { oracle, mismatch } = seen.difference
    const { settings, confirm, reduceBudgetMs, nowMs, signal, grammar, tell } = this.options
    const found = { trial: seen.trial, oracle, mismatch }
    const result = await investigateMismatch(found, this.getOrigin(seen), seen.sides, {
      confirm,
      nowMs,
      signal,
      grammar,
      tell,
      settings: dropListeners(settings),
      oracles: [oracle],
      reduceBudgetMs: Math.min(reduceBudgetMs, limitMs),
      perturbed: async () => [],
      // A crash that does not recur may have an outside cause, such as the out-of-memory killer.
      disturbances: () => (mismatch.mismatch === 'crash' ? 1 : 0),
    })
    this.report(seen, result.kind === 'finding' ? result : undefined)
  }

  /** Reports the remaining symptoms unreduced. */
  end(): void {
    for (const [seen] of this.waiting.values()) if (seen) this.report(seen)
  }

  private report(seen: WaitingBug, reduced?: Finding): void {
    const { record } = this
    const { sides } = seen
    const finding =
      reduced ?? buildUnreduced(seen, { sides, from: this.getOrigin(seen), observed: NOT_TRIAGED })
    const attribution = { ...seen.attribution, blame: 'upstream', votes: [] } as const
    const isDoubtful = reduced?.status === 'unconfirmed'
    record.finding(isDoubtful ? finding : { ...finding, attribution }, seen)
    const symptom = formatSymptom(seen)
    for (const other of this.waiting.get(symptom)?.slice(1) ?? []) record.again(finding.id, other)
    this.waiting.delete(symptom)
    if (!isDoubtful) this.ids.set(symptom, finding.id)
  }

  private getOrigin({ from }: WaitingDifference): CaseId | undefined {
    return this.options.isFile ? undefined : from
  }
}

function formatSymptom({
  difference: { oracle, mismatch, evidence, key },
}: WaitingDifference): string {
  const { plan } = evidence
  const shows = buildMessageTemplate(key.shows, plan)
  return JSON.stringify([
    oracle.name,
    mismatch.code,
    shows,
    statementKind(getCulpritSql(mismatch, plan)),
  ])
}
