import { findIgnoredKind } from '../core/diagnosis.js'
import type { Excuse, ExcuseReason } from '../core/excuse.js'
import { LOCATION } from '../core/mismatch-location.js'
import { type CaseId, listOwnSteps } from '../core/plan.js'
import { formatValueSymptom } from '../core/value-format.js'
import type { TrialSettings } from '../execute/both-sides/trial-settings.js'
import { getFindingGroup } from '../report/display-group.js'
import { describeExternalBlame, isCounted, NOT_TRIAGED } from '../report/findings.js'
import { rankHarm } from '../report/harm.js'
import { statementKind } from '../sql/statement-kind.js'
import type { InvestigationResult } from './confirm/investigation.js'
import { confirmLaggingResponses, findFirstLagging } from './confirm/lagging-responses.js'
import type { Losses } from './confirm/losses.js'
import { excuseDifference, isExcused, listObservations } from './excuse/excuses.js'
import type { KnownOccurrence } from './excuse/known/known-events.js'
import type { Cause } from './explain/explanation.js'
import { describeStepsForReport } from './explain/steps-shown.js'
import { mayFollowWrite } from './explain/symptoms.js'
import type {
  FindingsOptions,
  FindingsRecord,
  LearningSides,
  SeenDifference,
} from './findings-options.js'
import { type CaseDifference, findOwner } from './group/case-difference.js'
import { listCaseDifferences } from './group/differences.js'
import {
  buildFinding,
  buildFindingDifferenceKey,
  type Finding,
  type Observation,
} from './group/finding.js'
import { getWaitingGroup, Queue, type WaitingDifference } from './group/queue.js'
import { type FindingPlace, Reductions } from './group/reductions.js'
import { Repeats } from './group/repeats.js'
import { buildUnreduced } from './group/unreduced.js'
import { getCulpritSql } from './key/culprit.js'
import { computeResultsId } from './key/exact.js'
import { buildDifferenceKey, buildSymptomKey, type DifferenceKey } from './key/key.js'
import { getStepSql } from './reduce/plans/transactions.js'

const LONG_CASE_STEPS = 100

type Concluded = Pick<WaitingDifference, 'difference' | 'original'>

/** Records what each mismatch turns out to be: a finding, a repeat of one, or something that has an excuse. */
export class Conclusions {
  /** The mismatches that have no conclusion yet. */
  readonly queue: Queue
  readonly repeats = new Repeats()
  /** Maps each symptom to the id of the finding that was reported for it without triage. */
  private readonly untriaged = new Map<string, string>()
  /** The findings that fail the run, by id. */
  private readonly places = new Map<string, FindingPlace>()
  readonly reductions = new Reductions(this.places)
  /** The waiting groups whose triage has led to a finding that fails the run. */
  private readonly explained = new Set<string>()
  private readonly byResultsId: ReadonlyMap<string, string>
  /** The excuse of each finding that does not fail the run, by id. */
  private readonly external = new Map<string, Excuse>()
  /** The kinds of statement that a finding has shown to have no effect. */
  private readonly ignoredKinds = new Set<string>()
  /** The cases with a finding of wrong data that fails the run. */
  private readonly damagedCases = new Set<string>()
  private lateId: string | undefined
  /** Whether the subject has ever reported an open transaction. */
  hasReportedTransaction = false

  constructor(
    private readonly sides: LearningSides,
    private readonly options: FindingsOptions,
    private readonly record: FindingsRecord,
    private readonly losses: Losses,
  ) {
    this.queue = new Queue(options.known)
    const { before = [] } = options
    const closed = before.flatMap((event) => (event.type === 'finding-closed' ? event : []))
    this.repeats.addLogged(before)
    for (const { id, blame, attribution } of closed) this.noteBlame(id, blame, attribution)
    for (const one of closed.filter(isCounted)) {
      this.places.delete(one.replaces ?? '')
      this.places.set(one.id, {
        group: getFindingGroup(one),
        harm: rankHarm({ ...one, oracle: '' }),
      })
    }
    this.byResultsId = new Map(
      before.flatMap((event) => {
        const isSeen = event.type === 'finding-closed' || event.type === 'finding-seen'
        return isSeen && event.answers ? [[event.answers, event.id]] : []
      }),
    )
  }

  get count(): number {
    return new Set([...this.places.values()].map(({ group }) => group)).size
  }

  private place(finding: Finding): void {
    const { id } = finding
    const ignored = findIgnoredKind(finding.attribution)
    if (ignored) this.ignoredKinds.add(ignored)
    const isReduced = finding.reduction !== undefined || this.places.get(id)?.isReduced
    this.places.set(id, { ...findPlace(finding, this.sides), isReduced })
  }

  /** Whether a mismatch comes after a statement of its own that the server is known to ignore. Only triage can tell if that is its cause. */
  followsIgnoredStatement({ difference }: WaitingDifference): boolean {
    const owner = this.ignoredKinds.size > 0 ? findOwner(difference) : undefined
    const steps = owner ? listOwnSteps(difference.evidence.plan, owner) : []
    return steps.some((step) => this.ignoredKinds.has(statementKind(getStepSql(step))))
  }

  /** Whether a long case has a finding of wrong data already. One bug can damage many of its tables. */
  private isFurtherPart({ trial, from }: WaitingDifference): boolean {
    return (
      trial.evidence.plan.steps.length > LONG_CASE_STEPS && this.damagedCases.has(formatCase(from))
    )
  }

  /** Notes what the triage of a mismatch has led to. */
  noteCause(waiting: WaitingDifference, cause: Cause | undefined): void {
    if (typeof cause !== 'string' || this.external.has(cause)) return
    this.explained.add(getWaitingGroup(waiting))
    if (waiting.difference.data) this.damagedCases.add(formatCase(waiting.from))
  }

  /** Whether a mismatch would be printed as a finding of its own, although triage or a known difference has explained one like it. */
  isExplainedElsewhere(waiting: WaitingDifference): boolean {
    if (this.count === 0 || waiting.difference.regressionGroup !== undefined) return false
    if (this.queue.resemblesKnown(waiting)) return true
    if (!this.explained.has(getWaitingGroup(waiting))) return false
    const { sides } = this
    const { group } = findPlace(buildUnreduced(waiting, { sides, from: undefined }), sides)
    return ![...this.places.values()].some((one) => one.group === group)
  }

  /** Queues one difference, unless it is known or repeats a finding. */
  add(waiting: WaitingDifference, isFurther = false): void {
    const { difference, from } = waiting
    const { known, key, oracle, mismatch } = difference
    if (known) this.accept(buildKnownOccurrence(known, key, false), waiting)
    if (known || isExcused(difference)) return
    const answers = computeResultsId(waiting.trial.evidence, mismatch) ?? ''
    const cause = this.repeats.find(difference) ?? this.byResultsId.get(answers)
    if (cause !== undefined && this.repeats.covers(cause, difference)) this.again(cause, waiting)
    else if (this.queue.add(waiting) && !isFurther && !this.losses.isWritten(difference))
      this.record.seen({ oracle, mismatch }, getDifferenceSql(difference), from)
  }

  /**
   * Reports an endpoint whose responses lag behind the requests as one finding, instead of one per
   * wrong result. Returns the step at which the lag starts.
   */
  async reportLag(
    all: readonly CaseDifference[],
    { trial, from }: Pick<SeenDifference, 'trial' | 'from'>,
    settings: TrialSettings,
  ): Promise<number | undefined> {
    const isNew = (one: CaseDifference) => this.repeats.find(one) === undefined
    const late = findFirstLagging(all.filter(isNew), trial, this.sides)
    const step = late?.mismatch.stepIndex
    if (!late || step === undefined) return undefined
    if (this.lateId !== undefined) {
      this.again(this.lateId, { difference: late, trial, from })
      return step
    }
    const mismatch = await confirmLaggingResponses(trial, step, { sides: this.sides, settings })
    if (!mismatch) return undefined
    const difference = { ...late, mismatch }
    this.record.seen(difference, getDifferenceSql(difference), from)
    const found = { trial, oracle: late.oracle, mismatch }
    const runs = { seen: 1, of: 1, instead: [] }
    const finding = buildFinding(found, { from: this.originOf(from), sides: this.sides, runs })
    this.lateId = finding.id
    this.place(finding)
    this.record.finding(finding, { difference, others: all, trial, from })
    this.settle(finding.id, { difference: late })
    return step
  }

  /** Reports one finding for each symptom of each group, with the smallest case. The other mismatches are logged as its occurrences. */
  reportUntriaged(all: readonly WaitingDifference[], countMax = Infinity): void {
    const listed = new Set<string>()
    for (const waiting of all) {
      const { difference, from, alike = [] } = waiting
      const symptom =
        difference.regressionGroup ??
        `${getWaitingGroup(waiting)} ${buildSymptomKey(difference.key)} ${difference.verifiedWrite ?? ''}`
      // Wrong data with the same symptom may have another cause, so it is listed instead of merged.
      const isApart =
        difference.data !== undefined &&
        (this.untriaged.has(symptom) || this.isFurtherPart(waiting))
      const id =
        this.repeats.find(difference) ?? (isApart ? undefined : this.untriaged.get(symptom))
      const isListed = isApart || this.count >= countMax || this.repeats.mayRepeat(difference)
      this.queue.takeLike(difference)
      // An accepted bug must not be the only finding of a run just because time ran out.
      const mayBeKnown =
        this.options.isTimed && this.count === 0 && this.queue.resemblesKnown(waiting)
      const like = mayBeKnown ? 'a known difference' : this.repeats.findExcusedLike(difference)
      if (mayBeKnown && !listed.has(symptom))
        this.record.seen(difference, getDifferenceSql(difference), from)
      if (mayBeKnown) listed.add(symptom)
      if (id !== undefined) this.again(id, waiting)
      else if (like !== undefined)
        for (const one of [waiting, ...alike])
          excuseDifference(one.difference, {
            reason: 'undecided',
            evidence: `it resembles ${like}, and no time was left to compare them`,
          })
      else if (difference.oracle.needsRepetition && !difference.regressionGroup)
        for (const one of [waiting, ...alike])
          this.doubt(
            one,
            'not-reproduced',
            `${difference.mismatch.summary}; no time was left to repeat it`,
          )
      else if (isListed || this.isExplainedElsewhere(waiting)) {
        if (!listed.has(symptom)) this.record.seen(difference, getDifferenceSql(difference), from)
        listed.add(symptom)
        if (this.count > 0) for (const one of [waiting, ...alike]) this.settle('', one)
      } else {
        const reported = this.reportUnreduced(waiting, { observed: NOT_TRIAGED })
        this.untriaged.set(symptom, reported)
        if (difference.data) this.damagedCases.add(formatCase(from))
        for (const one of alike) this.again(reported, one)
      }
    }
  }

  /** A known difference excuses only this mismatch, and not those that share its fingerprint. */
  again(cause: Cause, waiting: Omit<WaitingDifference, 'others'>, isConsequence = false): void {
    if (typeof cause !== 'string')
      this.accept(buildKnownOccurrence(cause, waiting.difference.key, true), waiting)
    else
      for (const one of [waiting, ...(waiting.alike ?? [])]) {
        // The ledger hands a mismatch that is skipped here to triage again.
        if (!isConsequence && !this.repeats.covers(cause, one.difference)) continue
        this.record.again(cause, { ...one, isConsequence })
        this.settle(cause, one)
      }
  }

  private accept(
    known: KnownOccurrence,
    { difference, original = difference, from }: Concluded & { readonly from: CaseId },
  ): void {
    this.record.accepted(known, from)
    excuseDifference(original, { reason: 'known', evidence: known.known.name })
  }

  private doubt(
    { difference, original = difference, from }: WaitingDifference,
    reason: ExcuseReason,
    evidence: string,
  ): void {
    this.record.nothing(evidence, from)
    excuseDifference(original, { reason, evidence })
  }

  /** Excuses a mismatch if its finding does not fail the run. Otherwise its execution needs no more triage. */
  private settle(id: string, { difference, original = difference }: Concluded): void {
    const excuse = this.external.get(id)
    if (excuse) excuseDifference(original, excuse)
    else for (const { execution } of listObservations(original)) execution.release()
  }

  private noteBlame(id: string, blame: string | undefined, sentence = ''): void {
    this.repeats.markExcused(id, blame === 'baseline' || blame === 'version')
    if (describeExternalBlame({ blame }))
      this.external.set(id, { reason: blame as ExcuseReason, evidence: `${id}: ${sentence}` })
    else this.external.delete(id)
  }

  reportUnrepeatable(waiting: WaitingDifference, observation: Observation): void {
    const id = this.reportUnreduced(waiting, observation)
    if (waiting.difference.key.effect) this.repeats.addMismatch(id, waiting.difference)
    else this.repeats.addSymptom(id, waiting.difference.key)
  }

  reportUnreduced(waiting: WaitingDifference, observation: Observation, apart?: string): string {
    const from = this.originOf(waiting.from)
    const finding = buildUnreduced(waiting, { from, sides: this.sides, ...observation, apart })
    this.place(finding)
    this.record.finding(finding, waiting)
    this.noteBlame(finding.id, undefined)
    this.settle(finding.id, waiting)
    return finding.id
  }

  /** Logs the wrong rows after an accepted write, and the wrong end state, under that known difference. */
  follows(
    cause: KnownOccurrence['known'],
    seen: Pick<SeenDifference, 'trial' | 'from'>,
    fromStep: number,
  ): void {
    const { trial } = seen
    // The other differences mask mismatches that have no step. Those would surface once the others
    // are accepted.
    const hidden = trial.verdicts
      .filter(({ verdict }) => verdict.kind === 'mismatch' && verdict.stepIndex === undefined)
      .map((one) => ({ ...trial, verdicts: [one] }))
    const all = [trial, ...hidden].flatMap(
      (one) => listCaseDifferences(one, this.sides.profile, this.options.known).all,
    )
    for (const difference of all) {
      const { known, key, mismatch } = difference
      if (mismatch[LOCATION]?.part) continue
      if (known || !mayFollowWrite(key) || (mismatch.stepIndex ?? fromStep) < fromStep) continue
      this.again(cause, { ...seen, difference }, true)
    }
  }

  conclude(waiting: WaitingDifference, conclusion: InvestigationResult): Cause | undefined {
    const { difference, original = difference } = waiting
    if (difference.regressionGroup) return this.concludeRegression(waiting, conclusion)
    if (conclusion.kind === 'doubtful')
      return void this.doubt(
        waiting,
        difference.oracle.needsRepetition ? 'not-reproduced' : 'reference-varies',
        conclusion.because,
      )
    const often = conclusion.status === 'unconfirmed' && this.losses.observeRecurring(difference)
    if (often) return void this.reportUnrepeatable(waiting, often)
    const reducedKey = buildFindingDifferenceKey(conclusion, this.sides)
    // The reruns of a reduction may not read the tables, which the original case has shown to be right.
    const writes = difference.key.writes && reducedKey.writes
    // An excerpt of concurrent clients does not name their programs.
    const { programs = difference.key.programs } = reducedKey
    // A batch that may have lost a write can shrink to one that only lacks its responses.
    const mayHaveLost = difference.mismatch.code === 'missing-results' && !difference.key.request
    const request = mayHaveLost ? undefined : reducedKey.request
    const known =
      this.options.known.ofFinding(conclusion, { ...reducedKey, writes, programs, request }) ??
      // Reduction may have shown that the writes which the entry lacks don't matter.
      (difference.key.writes && this.options.known.find({ ...difference.key, writes }))
    this.options.known.learn(difference.key, known)
    if (known) {
      this.accept(buildKnownOccurrence(known, reducedKey, true), waiting)
      return known
    }
    // An unconfirmed finding says nothing about similar mismatches, so they are not counted as its repeats.
    if (conclusion.status === 'unconfirmed' && conclusion.observed === undefined) {
      excuseDifference(original, {
        reason: 'not-reproduced',
        evidence: `${conclusion.id}: 0 of ${conclusion.of} reruns`,
      })
      return void this.record.finding(conclusion, waiting)
    }
    const { id, attribution, reduction, case: reduced } = conclusion
    // Its reduction has run out of time before it could match.
    const isCut =
      this.options.isTimed && !reduction?.minimal && !conclusion.request && !conclusion.replaces
    if (isCut && this.count > 0 && this.queue.resemblesKnown(waiting))
      return void this.reportUntriaged([waiting])
    const elsewhere = describeExternalBlame({ blame: attribution?.blame })
    const isMinimal = reduction?.minimal === true
    const member = {
      id,
      key: reducedKey,
      plan: reduced.plan,
      isMinimal,
      elsewhere,
      request: conclusion.request,
    }
    this.repeats.addMismatch(id, difference)
    this.repeats.addReduced(member)
    if (elsewhere === undefined && conclusion.write) this.repeats.addWrite(member, conclusion.write)
    if (conclusion.replaces !== undefined) this.places.delete(conclusion.replaces)
    if (elsewhere === undefined) this.place(conclusion)
    this.record.finding(conclusion, waiting)
    this.noteBlame(id, attribution?.blame, attribution?.sentence)
    this.repeats.addMembers(id, [difference, original])
    this.settle(id, waiting)
    this.learn(difference, id)
    return id
  }

  /** A regression is a finding even if triage could not reproduce it. */
  private concludeRegression(waiting: WaitingDifference, result: InvestigationResult): Cause {
    const isReproduced =
      result.kind === 'finding' && isCounted({ ...result, blame: result.attribution?.blame })
    if (isReproduced) this.record.finding(result, waiting)
    const id = isReproduced
      ? result.id
      : this.reportUnreduced(waiting, { observed: 'the check failed, but not again during triage' })
    this.repeats.addMismatch(id, waiting.difference)
    return id
  }

  originOf(from: CaseId): CaseId | undefined {
    return this.options.isFile ? undefined : from
  }

  /**
   * Stops comparing the transaction status if the server never reports a transaction. A server that
   * does report them may have further status bugs, so its status is still compared.
   */
  private learn({ key }: CaseDifference, id: string): void {
    if (key.kind !== 'status' || this.hasReportedTransaction) return
    // Queued status mismatches could not be reproduced once the status is no longer compared.
    for (const { difference } of this.queue.all)
      if (difference.key.kind === 'status') this.repeats.addMismatch(id, difference)
    this.sides.profile = { ...this.sides.profile, status: 'untold' }
  }
}

function buildKnownOccurrence(
  known: KnownOccurrence['known'],
  { oracle, kind, shows }: DifferenceKey,
  isReduced: boolean,
): KnownOccurrence {
  // One cause or wrong write has many symptoms. Report them as one, so that `known check` does not
  // call the known difference too broad.
  const { cause, request, alike, after, format } = known.known.match
  const plain = known.known.also?.includes(formatValueSymptom({ shows, format }))
    ? 'other types'
    : `${kind}: ${shows}`
  const way =
    cause ??
    request ??
    (alike && 'the types that were tried') ??
    (after === undefined ? plain : 'wrong rows')
  return { known, oracle, kind, shows: way, isReduced }
}

function findPlace(finding: Finding, { profile }: LearningSides): FindingPlace {
  const { id, oracle, mismatch, write, trial, attribution, status } = finding
  const { evidence } = trial
  const steps = describeStepsForReport(evidence)
  const sighting = buildDifferenceKey(oracle, mismatch, { evidence, types: profile.types })
  const shown = {
    id,
    oracle,
    mismatch,
    write,
    steps,
    sighting,
    status,
    request: finding.request,
    diagnosis: attribution?.diagnosis,
    noEffect: attribution?.noEffect,
  }
  return { group: getFindingGroup(shown), harm: rankHarm(shown) }
}

function getDifferenceSql({ mismatch, evidence }: CaseDifference): string {
  return getCulpritSql(mismatch, evidence.plan)
}

function formatCase({ workload, index }: CaseId): string {
  return `${workload} #${index}`
}
