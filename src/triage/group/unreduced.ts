import type { Case } from '../../core/case.js'
import type { Evidence, History } from '../../core/history.js'
import { type CaseId, statementAt, statementsOf } from '../../core/plan.js'
import { judgeWithOracles, type Trial } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { unanswered } from '../../execute/both-sides/unanswered.js'
import { isRead } from '../../sql/statement-kind.js'
import type { FoundMismatch } from '../key/culprit.js'
import { hashFindingId } from '../key/id.js'
import { extractConcurrentExcerpt } from '../reduce/concurrent-excerpt.js'
import { truncateAtMismatch } from '../reduce/up-to-mismatch.js'
import type { CaseDifference } from './case-difference.js'
import { listCaseDifferences } from './differences.js'
import { buildFinding, type Finding, type Observation } from './finding.js'
import type { WaitingDifference } from './queue.js'

interface Origin extends Partial<Observation> {
  readonly sides: Sides
  readonly from: CaseId | undefined
  /** Gives the finding another id than those that look the same. */
  readonly apart?: string
}

/** Builds a finding without executing anything. Its case ends at the step with the mismatch. */
export function buildUnreduced(
  { trial, difference }: Pick<WaitingDifference, 'trial' | 'difference'>,
  origin: Origin,
): Finding {
  const { oracle, mismatch } = difference
  const whole = { trial, oracle, mismatch }
  const query = trial.evidence.concurrent ? undefined : extractQuery(whole)
  const finding = query ? buildFinding(query, origin) : buildObserved(whole, origin)
  // All wrong tables of one unreduced case would otherwise share an id, and so become one finding.
  const { apart = mismatch.stepIndex === undefined ? difference.regressionGroup : undefined } =
    origin
  if (apart === undefined) return finding
  const id = hashFindingId([finding.id, apart])
  const renamed = { ...finding.case, header: { ...finding.case.header, finding: id } }
  return { ...finding, id, case: renamed, original: renamed }
}

/** Keeps only the query with a wrong value or type, if its case writes nothing. Such a case can have a hundred wrong values. */
function extractQuery({ trial, oracle, mismatch }: FoundMismatch): FoundMismatch | undefined {
  const { plan } = trial.evidence
  const { stepIndex, mismatch: kind } = mismatch
  if (!stepIndex || oracle.judgesSubjectAlone || (kind !== 'value' && kind !== 'type'))
    return undefined
  // A prepared statement may depend on earlier ones.
  const isPrepared = statementAt(plan, stepIndex)?.delivery === 'prepared'
  if (isPrepared || !statementsOf(plan).every(({ sql }) => isRead(sql))) return undefined
  const only = <T>(all: readonly T[]) => all.slice(stepIndex, stepIndex + 1)
  const cut = ({ target, records }: History): History => ({
    target,
    records: only(records).map((record) => ({ ...record, stepIndex: 0 })),
    state: [],
  })
  const extract = ({ reference, subject }: Evidence): Evidence => ({
    plan: { ...plan, steps: only(plan.steps), features: [] },
    reference: cut(reference),
    subject: cut(subject),
  })
  const moved = { ...mismatch, stepIndex: 0 }
  return { trial: { ...trial, evidence: extract(trial.evidence) }, oracle, mismatch: moved }
}

/** Finds the mismatch that a finding's case was saved for. An unreduced case may have other mismatches before it. */
export function findRecordedMismatch(
  saved: Case,
  trial: Trial,
  sides: Sides,
): Omit<WaitingDifference, 'from'> | undefined {
  if (saved.header.finding === undefined) return undefined
  // A run reports a crash or a hang even if an earlier mismatch hides the other results after it.
  return (
    findMismatchOfKind(saved, trial, sides) ??
    findMismatchOfKind(saved, judgeWithOracles(trial.evidence, sides, [unanswered]), sides)
  )
}

function findMismatchOfKind(
  { header }: Case,
  trial: Trial,
  sides: Sides,
): Omit<WaitingDifference, 'from'> | undefined {
  const { all } = listCaseDifferences(trial, sides.profile)
  const ofKind = all.filter(({ key }) => key.kind === header.kind)
  const origin = { sides, from: header.from }
  const build = (one: CaseDifference) => buildUnreduced({ trial, difference: one }, origin)
  // An id includes the subject's profile, so it differs on another server.
  const difference = ofKind.findLast((one) => build(one).id === header.finding) ?? ofKind.at(-1)
  return difference && { difference, others: all, trial }
}

/** Builds the finding for a mismatch that no rerun has confirmed. It fails the run. */
export function buildObserved(found: FoundMismatch, origin: Origin): Finding {
  const { concurrent } = found.trial.evidence
  const shown = concurrent
    ? extractConcurrentExcerpt(found, concurrent)
    : truncateAtMismatch(found, origin.sides)
  return buildFinding(shown, { ...origin, plan: concurrent?.plan })
}
