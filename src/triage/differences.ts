import { ANY_STATEMENT } from '../cases/known-match-line.js'
import { constantFault } from '../compat/symptoms.js'
import { isOutage } from '../judge/outage.js'
import { gravityOf } from '../model/gravity.js'
import type { Evidence } from '../model/history.js'
import type { KnownMatch } from '../model/known.js'
import type { Profile } from '../model/profile.js'
import { type Mismatch, mismatchesIn, type Oracle, type Verdict } from '../model/verdict.js'
import { judgeSubject } from '../trial/shared-mismatches.js'
import type { Trial } from '../trial/trial.js'
import { KnownDifferences } from './accepted/known-differences.js'
import type { KnownCase } from './accepted/load.js'
import { answersId } from './identity/answers-id.js'
import {
  type DifferenceKey,
  differenceKeyOf,
  isOfReporting,
  symptomOf,
} from './identity/difference-key.js'
import { rememberEvidence } from './identity/seen-in.js'
import {
  hasConsequences,
  maskDifference,
  maskRepeats,
  withoutName,
} from './masks/mask-difference.js'
import { isSureAtOnce } from './unanswered.js'

/** One difference of a trial, by itself. */
export interface CaseDifference {
  readonly oracle: Oracle
  readonly mismatch: Mismatch
  /** The answers without the differences before this one. */
  readonly evidence: Evidence
  readonly key: DifferenceKey
  /** Set where somebody has accepted it. */
  readonly known: KnownCase | undefined
  /** What is taken out of the answers to see what else differs; undefined for the whole answer to the statement. */
  readonly match: KnownMatch | undefined
}

/** All differences of a trial that do not follow from each other. */
export interface CaseDifferences {
  readonly all: readonly CaseDifference[]
  /** The step after which everything may follow from its difference, so that the rest of the case proves nothing. */
  readonly blockedAt: number | undefined
}

/**
 * Judges a trial again and again, each time without the difference that was found last. Nothing is executed. A difference in the
 * end state, or in what clients at once have seen, may have the cause of another. So it comes last, and counts only where all
 * others say nothing about the state.
 */
export function differencesIn(
  trial: Trial,
  profile: Profile,
  known = new KnownDifferences([]),
): CaseDifferences {
  const found: CaseDifference[] = []
  let blockedAt: number | undefined
  const verdicts = trial.verdicts.toSorted((one, other) => turnOf(one) - turnOf(other))
  for (const { oracle, verdict } of verdicts) {
    if (blockedAt !== undefined && oracle.judgesSubjectAlone) continue
    const search = new Search(oracle, { profile, known, all: found, asRun: trial.evidence })
    blockedAt = search.from(verdict, blockedAt) ?? blockedAt
  }
  // An oracle without the reference may report a consequence of a difference at an earlier step.
  const mayFollow = ({ oracle, mismatch }: CaseDifference) =>
    oracle.judgesSubjectAlone &&
    !isSureAtOnce(mismatch) &&
    (mismatch.stepIndex ?? 0) > (blockedAt ?? Infinity)
  const all = found.filter((one) => !mayFollow(one))
  if (!all.some(({ mismatch }) => isOutage(mismatch))) return { all, blockedAt }
  // After an outage no statement is answered and every client stalls. The server's own report says most about it.
  const cause = all.find(({ key }) => key.kind === 'server-report') ?? all[0]
  const isOwn = (one: CaseDifference) => gravityOf(one.key.kind) !== gravityOf('crash')
  return { all: all.filter((one) => one === cause || isOwn(one)), blockedAt: undefined }
}

/** An outage comes first, because no other difference may hide it. */
function turnOf({ verdict }: Trial['verdicts'][number]): number {
  if (verdict.kind !== 'mismatch' || isOutage(verdict)) return 0
  return verdict.stepIndex === undefined ? 2 : 1
}

function leavesState(one: CaseDifference): boolean {
  return (
    one.known !== undefined || isOfReporting(one.key) || isSurvived(one) || isOutage(one.mismatch)
  )
}

/** Whether it is a query that lost only its connection: the session went on with a new one. */
export function isSurvived({ evidence, mismatch }: CaseDifference): boolean {
  return evidence.subject.records[mismatch.stepIndex ?? -1]?.isReopened === true
}

interface SearchOptions {
  readonly profile: Profile
  readonly known: KnownDifferences
  /** What was found so far, also by the oracles before this one. */
  readonly all: CaseDifference[]
  readonly asRun: Evidence
}

/** After this many equal differences in reporting, the rest are masked together. Each single mask costs a judgement of the whole case. */
const REPEATS_MAX = 40

class Search {
  private readonly used = new Set<string>()
  private readonly before: readonly CaseDifference[]
  /** By symptom: how often it was found. */
  private readonly times = new Map<string, number>()

  constructor(
    private readonly oracle: Oracle,
    private readonly options: SearchOptions,
  ) {
    this.before = [...options.all]
  }

  /** Searches the steps before `end`. Gives the step after which nothing is judged. */
  from(verdict: Verdict, end: number | undefined): number | undefined {
    let evidence = this.options.asRun
    for (let next = verdict; ; next = this.judge(evidence)) {
      const [mismatch] = mismatchesIn(next)
      if (!mismatch || (end !== undefined && (mismatch.stepIndex ?? end) >= end)) return undefined
      const elsewhere = this.seenByOthers(evidence, mismatch)
      if (elsewhere) {
        evidence = elsewhere
        continue
      }
      rememberEvidence(mismatch, evidence)
      const found = this.differenceOf(mismatch, evidence)
      const isOfState = mismatch.stepIndex === undefined
      const { all } = this.options
      if (!isOfState || found.known || all.every(leavesState)) all.push(found)
      if (isOfState) return undefined
      const without = this.without(found, next)
      if (!without) return mismatch.stepIndex
      evidence = without
    }
  }

  private judge(evidence: Evidence): Verdict {
    return judgeSubject(this.oracle, evidence, this.options.profile)
  }

  /**
   * Recognises an accepted difference only once for each step and kind; for types, once for each pair of types. What still
   * differs after that is another difference.
   */
  private differenceOf(mismatch: Mismatch, evidence: Evidence): CaseDifference {
    const { known: accepted, profile, asRun } = this.options
    const key = differenceKeyOf(this.oracle.name, mismatch, { evidence, types: profile.types })
    const { oracle, kind, skeleton, shows } = key
    const found = { oracle: this.oracle, mismatch, evidence, key }
    const known = accepted.find(key)
    const what = kind === 'type' ? mismatch.summary : known?.known.match.shows
    const once = JSON.stringify([known?.name, mismatch.stepIndex, kind, what])
    if (known && !this.used.has(once)) {
      this.used.add(once)
      return { ...found, known, match: known.known.match }
    }
    const sameAnswers = accepted.withAnswers(answersId(asRun, mismatch))
    if (sameAnswers) return { ...found, known: sameAnswers, match: undefined }
    return { ...found, known: undefined, match: { oracle, kinds: [kind], skeleton, shows } }
  }

  /** The evidence without a difference; undefined where what comes after it may follow from it. */
  private without(found: CaseDifference, verdict: Verdict): Evidence | undefined {
    const { mismatch, evidence, match, key, known } = found
    const { profile } = this.options
    const times = (this.times.get(symptomOf(key)) ?? 0) + 1
    this.times.set(symptomOf(key), times)
    if (!this.mayBeOnlyCount(found) && hasConsequences(mismatch, evidence, profile))
      return undefined
    const mask = { oracle: this.oracle, mismatch, match, profile }
    // What is accepted for one statement says nothing of the others.
    const isNarrow = known !== undefined && match?.skeleton !== ANY_STATEMENT
    const isHabit = times >= REPEATS_MAX && isOfReporting(key) && !isNarrow
    const masks = maskDifference(isHabit ? maskRepeats(evidence, verdict, mask) : evidence, mask)
    return masks.find((one) => !isSame(this.judge(one), mismatch))
  }

  /** Whether the steps after a wrong count are judged. They are not where it is accepted for one statement, whose rows may be wrong, too. */
  private mayBeOnlyCount({ key, known, match }: CaseDifference): boolean {
    if (key.kind !== 'affected-rows') return false
    return known && match
      ? match.shows === constantFault(key)
      : !this.options.known.mayBecomeKnown(key)
  }

  /**
   * For an oracle that compares several ways to send one statement: an answer that is known to be wrong differs from all the others.
   * That is the same difference if it has the same kind, or that answer breaks the protocol or has a wrong type, and it disappears once those answers
   * are no longer compared. Returns the evidence without these comparisons.
   */
  private seenByOthers(evidence: Evidence, mismatch: Mismatch): Evidence | undefined {
    if (!this.oracle.judgesSubjectAlone) return undefined
    const steps = this.before
      .filter((one) => [mismatch.mismatch, 'protocol', 'type'].includes(one.key.kind))
      .flatMap((one) => one.mismatch.stepIndex ?? [])
    const without = { ...evidence, plan: steps.reduce(withoutName, evidence.plan) }
    return isSame(this.judge(without), mismatch) ? undefined : without
  }
}

export function isSame(verdict: Verdict, { mismatch, stepIndex, summary }: Mismatch): boolean {
  return (
    verdict.kind === 'mismatch' &&
    verdict.mismatch === mismatch &&
    verdict.stepIndex === stepIndex &&
    verdict.summary === summary
  )
}
