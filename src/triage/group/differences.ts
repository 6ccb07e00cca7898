import { printDelivery } from '../../cases/wire-form.js'
import { hasConsequences } from '../../compare/consequences.js'
import { isOutage } from '../../compare/outage.js'
import type { Evidence } from '../../core/history.js'
import { statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { isProtocolTestCode } from '../../core/protocol-test.js'
import { isFatalMismatch, severityRank } from '../../core/severity.js'
import { FAULTS } from '../../core/symptom.js'
import { comparesServers, type Mismatch, mismatchesIn, STATE_ORACLE } from '../../core/verdict.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { isConclusiveWithoutRerun } from '../../execute/both-sides/unanswered.js'
import { KnownDifferences } from '../excuse/known/known-differences.js'
import { computeResultsId } from '../key/exact.js'
import { generalizeSymptom } from '../key/general-symptoms.js'
import { buildBaseSymptomKey, buildDifferenceKey, isReportingDifference } from '../key/key.js'
import type { CaseDifference } from './case-difference.js'
import {
  dropEffectsOfEmptiedNode,
  markReadsOfWrongData,
  markWrongWrites,
  splitFinalStates,
} from './data-parts.js'
import { dropLaterReads } from './diverged-tables.js'

/** The independent differences of a trial. */
export interface CaseDifferences {
  readonly all: readonly CaseDifference[]
  /** The step whose difference may cause any later one, which makes the rest of the case inconclusive. */
  readonly blockedAt: number | undefined
}

/**
 * Lists the mismatches of all oracles, without those that may follow from another. Nothing is
 * executed or compared. A difference in the end state or in the results of concurrent clients may
 * share its cause with another difference, so it is checked last and counts only if none of the
 * others can have changed the state.
 */
export function listCaseDifferences(
  trial: Trial,
  profile: Profile,
  known = new KnownDifferences([]),
): CaseDifferences {
  const found: CaseDifference[] = []
  let blockedAt: number | undefined
  const verdicts = trial.verdicts.toSorted((one, other) => rankVerdict(one) - rankVerdict(other))
  for (const { oracle, verdict } of verdicts) {
    // No wrong result explains why nodes differ from each other.
    const isOfNodes = comparesServers(oracle, trial.evidence)
    // The reference's state has followed these steps, so they explain no difference in it.
    const followed = oracle.name === STATE_ORACLE ? trial.evidence.reference.asAnswered : undefined
    const isFollowed = (stepIndex = -1): boolean => followed?.diverged.includes(stepIndex) === true
    const end = isOfNodes || isFollowed(blockedAt) ? undefined : blockedAt
    // Nothing milder hides a lost write, but one finding of it is enough.
    const lost = found.some(({ mismatch }) => isLostWrite(mismatch))
      ? []
      : mismatchesIn(verdict).filter(isLostWrite)
    const context = { oracle, evidence: trial.evidence, profile, known }
    if (end !== undefined && oracle.judgesSubjectAlone) {
      found.push(...describeMismatches(lost, context).all)
      continue
    }
    const isStateIntact =
      isOfNodes ||
      found.every((one) => leavesStateIntact(one) || isFollowed(one.mismatch.stepIndex))
    const mismatches = mismatchesIn(verdict).filter(
      (one) =>
        (end === undefined || (one.stepIndex ?? end) < end) &&
        !isAlreadyReported(one, found, trial.evidence),
    )
    const own = describeMismatches(mismatches, context)
    found.push(
      ...own.all.filter(
        (one) =>
          one.mismatch.stepIndex !== undefined ||
          one.known ||
          isStateIntact ||
          (lost.length > 0 && isLostWrite(one.mismatch)),
      ),
    )
    blockedAt = own.blockedAt ?? blockedAt
  }
  // An oracle that does not use the reference may report a mere consequence of an earlier difference.
  const mayFollow = ({ oracle, mismatch }: CaseDifference) =>
    oracle.judgesSubjectAlone &&
    !isConclusiveWithoutRerun(mismatch) &&
    !isLostWrite(mismatch) &&
    (mismatch.stepIndex ?? 0) > (blockedAt ?? Infinity)
  const independent = dropLaterReads(
    dropEffectsOfEmptiedNode(found.filter((one) => !mayFollow(one))),
    trial.evidence,
    known,
  )
  const all = splitFinalStates(markReadsOfWrongData(markWrongWrites(independent)), known)
  if (!all.some(({ mismatch }) => isOutage(mismatch))) return { all, blockedAt }
  // After an outage every statement is lost and every client stalls. Keep one such difference,
  // preferably the server's own report, which explains the most.
  const cause = all.find(({ key }) => key.kind === 'server-report') ?? all[0]
  const isOwn = (one: CaseDifference) => severityRank(one.key.kind) !== severityRank('crash')
  return { all: all.filter((one) => one === cause || isOwn(one)), blockedAt: undefined }
}

function isLostWrite({ mismatch }: Mismatch): boolean {
  return mismatch === 'lost-commit'
}

/** Orders outages first, so that nothing masks them, then step mismatches, then end-state mismatches. */
function rankVerdict({ verdict }: Trial['verdicts'][number]): number {
  if (verdict.kind !== 'mismatch' || isOutage(verdict)) return 0
  return verdict.stepIndex === undefined ? 2 : 1
}

function leavesStateIntact(one: CaseDifference): boolean {
  return (
    one.known !== undefined ||
    isReportingDifference(one.key) ||
    hasReconnected(one) ||
    (one.key.fault === FAULTS.continuesAfterError &&
      !hasConsequences(one.mismatch, one.evidence)) ||
    isOutage(one.mismatch)
  )
}

/** Whether the query lost only its connection, and the session continued on a new one. */
export function hasReconnected({ evidence, mismatch }: CaseDifference): boolean {
  return evidence.subject.records[mismatch.stepIndex ?? -1]?.isReopened === true
}

interface OracleContext extends Pick<CaseDifference, 'oracle' | 'evidence'> {
  readonly profile: Profile
  readonly known: KnownDifferences
}

/** A file can have thousands of identical wrong tags. Only this many of each reporting difference are listed. */
const REPEATS_MAX = 40

/** Describes one oracle's mismatches, up to the end of the first step that has consequences. */
function describeMismatches(
  mismatches: readonly Mismatch[],
  context: OracleContext,
): CaseDifferences {
  const { oracle, evidence, profile, known: accepted } = context
  const all = new Map<string, CaseDifference>()
  const times = new Map<string, number>()
  let end: number | undefined
  for (const mismatch of mismatches) {
    const { stepIndex } = mismatch
    // The anomalies of concurrent clients are not ordered by step.
    if (
      end !== undefined &&
      !(oracle.judgeEachStep && isFatalMismatch(mismatch)) &&
      (stepIndex ?? Infinity) > end &&
      !(evidence.concurrent && oracle.judgesSubjectAlone)
    )
      continue
    const key = buildDifferenceKey(oracle.name, mismatch, { evidence, types: profile.types })
    const known = accepted.isEmpty
      ? undefined
      : (accepted.find(key) ?? accepted.withAnswers(computeResultsId(evidence, mismatch), key))
    const difference = { oracle, mismatch, evidence, key, known }
    const symptom = JSON.stringify([buildBaseSymptomKey(key), known?.name])
    const place = JSON.stringify([stepIndex, symptom, mismatch.code])
    if (blocksLaterSteps(difference, context)) end ??= stepIndex
    if (all.has(place)) continue
    const count = (times.get(symptom) ?? 0) + 1
    times.set(symptom, count)
    if (count <= REPEATS_MAX || !isReportingDifference(key)) all.set(place, difference)
  }
  const listed = dropFurtherRules([...all.values()], context)
  return { all: listed, blockedAt: listed.find(mayHideOthers)?.mismatch.stepIndex ?? end }
}

/**
 * Damaged data breaks many of an oracle's rules at once, and each would be reduced to the same bug.
 * So the list ends with the first rule that no known difference can excuse.
 */
function dropFurtherRules(
  all: readonly CaseDifference[],
  { oracle, known }: OracleContext,
): readonly CaseDifference[] {
  const first = all.findIndex((one) => !one.known && !known.mayBecomeKnown(one.key))
  return oracle.askInPlan && first >= 0 ? all.slice(0, first + 1) : all
}

/**
 * Later steps can be judged if only the affected-row count may be wrong. That does not hold if the
 * count is a known difference for one statement, whose rows may be wrong too.
 */
function blocksLaterSteps(
  { mismatch, key, known }: CaseDifference,
  context: OracleContext,
): boolean {
  const mayBeOnlyCount =
    key.kind === 'affected-rows' &&
    (known
      ? known.known.match.shows === generalizeSymptom(key)
      : !context.known.mayBecomeKnown(key))
  return !mayBeOnlyCount && hasConsequences(mismatch, context.evidence, context.profile)
}

/**
 * Whether the rest of the case needs a rerun without this step. A model stops following a table that
 * is wrong, and a custom oracle may return only its first mismatch.
 */
function mayHideOthers({ oracle, mismatch: { mismatch, code, facts } }: CaseDifference): boolean {
  if (oracle.name === 'differential' || oracle.readsLog || facts?.modes || isProtocolTestCode(code))
    return false
  return code === undefined || !['protocol', 'tag', 'tenant-leak'].includes(mismatch)
}

/**
 * If a statement is sent in several protocol modes, one wrong result differs from all the others.
 * That is no news if the result was reported for the same kind of mismatch, a violation or its type.
 */
function isAlreadyReported(
  { mismatch, stepIndex, facts }: Mismatch,
  earlier: readonly CaseDifference[],
  { plan }: Evidence,
): boolean {
  const modes = facts?.modes
  if (!modes) return false
  return earlier.some(({ key, mismatch: other }) => {
    const sent = statementAt(plan, other.stepIndex)
    return (
      [mismatch, 'protocol', 'type'].includes(key.kind) &&
      sent?.same !== undefined &&
      sent.same === statementAt(plan, stepIndex)?.same &&
      modes.includes(printDelivery(sent) ?? 'simple')
    )
  })
}
