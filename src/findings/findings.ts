import type { LostConnection } from '../execute/execute.js'
import { GOES_ON } from '../model/diagnoses.js'
import type { CaseId, Step } from '../model/plan.js'
import type { Profile } from '../model/profile.js'
import { wayText } from '../model/value-format.js'
import type { RunEvent } from '../report/events.js'
import { elsewhereText } from '../report/findings.js'
import { isAbsent } from '../targets/absent.js'
import type { CutShort } from '../trial/cut-short.js'
import { judged, mismatchOf, type Sides, type Trial, type TrialSettings } from '../trial/trial.js'
import { untilReached } from '../trial/until-reached.js'
import type { KnownDifferences } from './accepted/known-differences.js'
import type { KnownOccurrence } from './accepted/known-events.js'
import { judgedAsRepeated } from './attribution/reference-stability.js'
import { Causes } from './causes.js'
import { type CaseDifference, type CaseDifferences, differencesIn } from './differences.js'
import { endsAfterAnswer } from './ends-after-answer.js'
import { answersId } from './identity/answers-id.js'
import {
  constantFault,
  type DifferenceKey,
  isOfAnyStatement,
  symptomOf,
} from './identity/difference-key.js'
import { culprit } from './identity/signature.js'
import { storyOf } from './investigate/concurrent-excerpt.js'
import { type Finding, findingOf, keyOfFinding } from './investigate/finding.js'
import type { Investigation, InvestigationResult } from './investigate/investigate.js'
import { upToMismatch } from './investigate/up-to-mismatch.js'
import {
  type Cause,
  Investigator,
  type InvestigatorPlace,
  type WrongWrite,
} from './investigator.js'
import { firstLate, lateAnswers } from './late-answers.js'
import { errorOf, mayFollowWrite } from './looks.js'
import { Losses } from './losses.js'
import { tellsStatus } from './masks/mask-difference.js'
import { Queue, type WaitingDifference } from './queue.js'
import { RecordedCauses } from './recorded-causes.js'
import type { JudgedPart } from './rest-of-case.js'

/** Both sides. The subject's profile changes when something is learned about it. */
export interface LearningSides extends Sides {
  profile: Profile
}

export interface FindingsOptions extends Investigation {
  readonly known: KnownDifferences
  /** The case is a file of the user. What is written about a finding names a generated case, and no path of a machine. */
  readonly isFile?: boolean
  /** What an earlier process of the same run has found. */
  readonly before?: readonly RunEvent[]
  /** Aborted when not even the reference is asked any more: some seconds after the time of the run. */
  readonly end?: AbortSignal
}

/** A difference and where it was seen. */
export interface SeenDifference extends Pick<WaitingDifference, 'difference' | 'trial' | 'from'> {
  /** It only shows what another step has done wrong, so its types must not appear in the headline. */
  readonly isConsequence?: boolean
}

/** What is written down about the differences of a run, as soon as it is known. */
export interface FindingsRecord {
  /** A difference that nobody has accepted, before it is looked into: the run may end meanwhile. */
  seen(difference: Pick<CaseDifference, 'oracle' | 'mismatch'>, text: string, from: CaseId): void
  accepted(known: KnownOccurrence, from: CaseId): void
  /** `cause` is the id of an earlier finding that explains this one, or its own id. */
  finding(finding: Finding, cause: string, waiting: WaitingDifference): void
  /** A further difference that a finding explains. */
  again(id: string, seen: SeenDifference): void
  nothing(because: string, from: CaseId): void
}

/**
 * What becomes of the differences of a run. `consider` puts them into a queue. `next` looks into
 * the gravest one. Each cause is looked into once; what it explains is only counted.
 */
export class Findings {
  /** Settings for every trial of the run. They write down at once that a connection was lost. */
  readonly settings: TrialSettings
  private readonly queue = new Queue()
  private readonly causes = new Causes()
  /** Causes of findings that do not count. They explain little: where one of them reaches further now, a change has done that. */
  private readonly elsewhere = new Causes()
  private readonly writes: WrongWrite[]
  private readonly stale: InvestigatorPlace['stale'] = new Map()
  /** The steps after whose answer the server has ended. */
  private readonly endings = new Set<Step | undefined>()
  private readonly ids: Set<string>
  private readonly byAnswers: ReadonlyMap<string, string>
  private readonly losses: Losses
  private spentMs = 0
  private lateId: string | undefined
  /** Whether the subject has ever reported a transaction. */
  private isStatusTold = false

  constructor(
    private readonly sides: LearningSides,
    private readonly options: FindingsOptions,
    private readonly record: FindingsRecord,
  ) {
    this.writes = [...options.known.writes].map(([cause, kind]) => ({ cause, kind }))
    const writeDown = record.seen.bind(record)
    this.losses = new Losses(sides, options.oracles, options.known, writeDown)
    const onStep = this.losses.answered.bind(this.losses)
    this.settings = { ...options.settings, onStep, onLost: (lost) => this.lost(lost) }
    const { before = [] } = options
    const closed = before.flatMap((event) => (event.type === 'finding-closed' ? event : []))
    const found = new RecordedCauses(this.causes, this.elsewhere)
    for (const event of before) found.learn(event)
    const counted = closed.filter((event) => elsewhereText(event) === undefined)
    this.ids = new Set(counted.flatMap(({ id }) => found.of(id) ?? []))
    this.byAnswers = new Map(
      before.flatMap((event) => {
        const isSeen = event.type === 'finding-closed' || event.type === 'finding-seen'
        return isSeen && event.answers ? [[event.answers, found.of(event.id) ?? event.id]] : []
      }),
    )
  }

  get count(): number {
    return this.ids.size
  }

  get lookedMs(): number {
    return this.spentMs
  }

  get isEmpty(): boolean {
    return this.queue.isEmpty
  }

  /** Whether a difference waits that is too grave to be left when the run is over. */
  get isUrgent(): boolean {
    return this.queue.isUrgent
  }

  /** Begins with another case: what is lost from now on belongs to it. */
  begin(from: CaseId): void {
    this.losses.begin(from)
  }

  /**
   * Puts the differences of a trial into the queue, without those that are accepted or explained. `isFurther` marks a rerun by the
   * investigator. Its differences are not logged as seen, because reports list those after the end of their case as not followed up.
   */
  async consider(asRun: Trial, from: CaseId, isFurther = false): Promise<JudgedPart> {
    this.isStatusTold ||= tellsStatus(asRun.evidence.subject)
    this.losses.reached(asRun.evidence.subject)
    const trial = await this.withoutUnrepeated(asRun)
    const { all, blockedAt } = this.differencesIn(trial)
    const lateFrom = await this.lateFrom(all, trial, from)
    const isRight = ({ mismatch: { stepIndex } }: CaseDifference) =>
      lateFrom === undefined || (stepIndex !== undefined && stepIndex < lateFrom)
    for (const difference of all.filter(isRight))
      this.add({ difference, others: all, trial, from }, isFurther)
    for (const lost of await this.losses.beyond(all, this.settings)) this.add(lost)
    return { trial, blockedAt: lateFrom === undefined ? blockedAt : undefined }
  }

  /** An endpoint that answers late has one fault, and not one for each wrong answer. Gives the step from which on it does. */
  private async lateFrom(
    all: readonly CaseDifference[],
    trial: Trial,
    from: CaseId,
  ): Promise<number | undefined> {
    const isNew = (one: CaseDifference) => this.explaining(one) === undefined
    const late = firstLate(all.filter(isNew), trial, this.sides)
    const step = late?.mismatch.stepIndex
    if (!late || step === undefined) return undefined
    if (this.lateId !== undefined) {
      this.record.again(this.lateId, { difference: late, trial, from })
      return step
    }
    const mismatch = await lateAnswers(trial, step, { sides: this.sides, settings: this.settings })
    if (!mismatch) return undefined
    const difference = { ...late, mismatch }
    this.record.seen(difference, textOf(difference), from)
    const found = { trial, oracle: late.oracle, mismatch }
    const runs = { seen: 1, of: 1, instead: [] }
    const finding = findingOf(found, { from: this.originOf(from), sides: this.sides, runs })
    this.lateId = finding.id
    this.ids.add(finding.id)
    this.record.finding(finding, finding.id, { difference, others: all, trial, from })
    return step
  }

  /** Whether all that a trial shows is accepted or explained. Then it is counted, and nothing has to be run. */
  recognises(trial: Trial, from: CaseId): boolean {
    const { all } = this.differencesIn(trial)
    const isNew = all.some((one) => !one.known && !this.explaining(one))
    if (!isNew) for (const difference of all) this.add({ difference, others: all, trial, from })
    return !isNew
  }

  private differencesIn(trial: Trial): CaseDifferences {
    return differencesIn(trial, this.sides.profile, this.options.known)
  }

  /** The trial without what the reference does not repeat, if it shows anything new that depends on the reference's values. */
  private async withoutUnrepeated(trial: Trial): Promise<Trial> {
    const { evidence } = trial
    const isNew = (one: CaseDifference) =>
      !one.known && !isOfAnyStatement(one.key) && !this.explaining(one)
    if (evidence.unrepeated || evidence.concurrent || isAbsent(this.sides.reference.facts))
      return trial
    if (!mismatchOf(trial) || !this.differencesIn(trial).all.some(isNew)) return trial
    const { signal, settings, oracles, perturbed } = this.options
    const variants = { settings, oracles, perturbed: await perturbed() }
    return untilReached(this.sides, signal, () => judgedAsRepeated(trial, this.sides, variants))
  }

  /** Called for a statement that the subject never answered, also one that goldeneye sent for itself. */
  lost(lost: LostConnection, from?: CaseId): void {
    if (!this.options.settings.signal?.aborted) this.losses.add(lost, from)
  }

  private explaining(difference: CaseDifference): string | undefined {
    return this.causes.explaining(difference) ?? this.elsewhere.explaining(difference, true)
  }

  private add(waiting: WaitingDifference, isFurther = false): void {
    const { difference, from } = waiting
    const { known, key, oracle, mismatch } = difference
    if (known) {
      this.record.accepted(occurrenceOf(known, key, false), from)
      return
    }
    const answers = answersId(waiting.trial.evidence, mismatch) ?? ''
    const cause = this.explaining(difference) ?? this.byAnswers.get(answers)
    if (cause !== undefined) this.record.again(cause, waiting)
    else if (this.queue.add(waiting) && !isFurther && !this.losses.isWritten(difference))
      this.record.seen({ oracle, mismatch }, textOf(difference), from)
  }

  /** Looks into the gravest difference; false where none waits. Throws TargetLost and Interrupted. */
  async next(isUrgentFirst = false): Promise<boolean> {
    const waiting = this.queue.take(isUrgentFirst)
    if (!waiting) return false
    const startedMs = this.options.nowMs()
    try {
      await this.causeOf(waiting)
    } finally {
      this.spentMs += this.options.nowMs() - startedMs
    }
    return true
  }

  private async causeOf(waiting: WaitingDifference): Promise<Cause | undefined> {
    const { difference } = waiting
    const explained = this.explaining(difference)
    if (explained !== undefined) {
      this.again(explained, waiting)
      return explained
    }
    try {
      const cause = await this.losses.during(waiting, () => this.lookInto(waiting))
      const found = this.explaining(difference)
      for (const one of waiting.alike ?? []) if (found) this.record.again(found, one)
      for (const lost of await this.losses.beyond([], this.settings)) this.add(lost)
      return cause
    } catch (error) {
      // Otherwise a run that ends during its only investigation would be green.
      if (!this.losses.isInvestigated) this.queue.add(waiting)
      throw error
    }
  }

  /** What was never answered is a finding even if it cannot be run again. The other differences are only listed. */
  async end(because?: CutShort): Promise<void> {
    const last = { ...this.settings, signal: this.options.end }
    const left = await this.losses.left(this.queue.all, last, because)
    for (const { waiting, observed, isFatal } of left) {
      this.queue.forget(waiting)
      const { key } = waiting.difference
      const cause = this.explaining(waiting.difference)
      // A statement that has ended the endpoint is a cause of its own. Any other goes with the last finding that looked alike.
      const like = isFatal ? undefined : this.causes.lastLike(key)
      if (cause === undefined) this.asSeen(waiting, observed, like)
      else this.record.again(cause, waiting)
    }
    const listed = new Set<string>()
    for (const waiting of this.queue.all) {
      const { difference, from } = waiting
      const cause = this.explaining(difference)
      const symptom = constantFault(difference.key) ?? symptomOf(difference.key)
      if (cause !== undefined) this.again(cause, waiting)
      else if (!listed.has(symptom)) this.record.seen(difference, textOf(difference), from)
      listed.add(symptom)
    }
  }

  private again(
    cause: Cause,
    waiting: Omit<WaitingDifference, 'others'>,
    isConsequence = false,
  ): void {
    for (const one of [waiting, ...(waiting.alike ?? [])])
      if (typeof cause === 'string') this.record.again(cause, { ...one, isConsequence })
      else this.record.accepted(occurrenceOf(cause, one.difference.key, true), one.from)
  }

  reportAsSeen(trial: Trial, from: CaseId, observed: string): void {
    const [difference, ...others] = this.differencesIn(trial).all
    if (difference) this.asSeen({ difference, others, trial, from }, observed)
  }

  private asSeen(waiting: WaitingDifference, observed: string, like?: string): void {
    const { trial, from, difference } = waiting
    const { oracle, mismatch } = difference
    const { sides } = this
    const { concurrent } = trial.evidence
    const whole = { trial, oracle, mismatch }
    const found = concurrent ? storyOf(whole, concurrent) : upToMismatch(whole, sides)
    const plan = concurrent?.plan
    const finding = findingOf(found, { from: this.originOf(from), sides, plan, observed })
    const cause = like ?? finding.id
    this.ids.add(cause)
    this.causes.addSeen(cause, difference.key)
    this.record.finding(finding, cause, waiting)
  }

  /** The rest of a case must leave out the step that ends the server, and not the one that found it gone. */
  blockedEarlier({ trial, blockedAt }: JudgedPart): JudgedPart {
    const at = trial.evidence.plan.steps.findIndex((step) => this.endings.has(step))
    return { trial, blockedAt: at >= 0 && blockedAt !== undefined ? at : blockedAt }
  }

  private async lookInto(seen: WaitingDifference): Promise<Cause | undefined> {
    const { sides, options } = this
    const { from } = seen
    const settings = { ...this.settings, keepsLostCommits: this.losses.isInvestigated }
    // Other cases may have run since this one.
    const name = options.isFile ? '' : `${from.workload} #${from.index}: `
    const tell = (phase: string) => options.tell?.(`${name}${phase}`)
    const investigation = { ...options, settings, tell }
    const where = { sides, known: options.known, investigation }
    const ended = await untilReached(sides, options.signal, () => endsAfterAnswer(seen, where))
    if (!ended) return new Investigator(seen, this.placeOf(seen), investigation).run()
    this.endings.add(ended.trial.evidence.plan.steps.at(-2))
    const cause = ended.difference.known ?? this.explaining(ended.difference)
    if (cause) this.again(cause, ended)
    return cause ?? new Investigator(ended, this.placeOf(ended), investigation).run()
  }

  private placeOf(waiting: WaitingDifference): InvestigatorPlace {
    const { sides, options, causes, writes, stale } = this
    const { from } = waiting
    return {
      ...{ sides, known: options.known, causes, writes, stale, origin: this.originOf(from) },
      consider: (trial) => this.consider(trial, from, true),
      explaining: (one) => one.known ?? this.explaining(one),
      counts: (cause) => typeof cause === 'string' && this.ids.has(cause),
      lookInto: async (one) => {
        const like = this.queue.takeLike(one)
        return like && this.causeOf(like)
      },
      again: (cause) => this.again(cause, waiting, true),
      asForm: (cause) => this.asForm(cause, waiting),
      follows: (cause, trial, fromStep) => this.follows(cause, { trial, from }, fromStep),
      tell: (cause, told) => this.record.finding(told, cause, waiting),
      conclude: (result) => this.conclude(waiting, result),
    }
  }

  private asForm(cause: Cause, waiting: WaitingDifference): void {
    const { key } = waiting.difference
    if (typeof cause !== 'string') this.options.known.learn(key, cause)
    else if (this.ids.has(cause)) this.causes.addForm(cause, key)
    this.again(cause, waiting)
  }

  /** Logs the wrong rows after a wrong write, and the wrong end state, under their cause, so that `known add` accepts these answers, too. */
  private follows(
    cause: Cause,
    seen: Pick<SeenDifference, 'trial' | 'from'>,
    fromStep: number,
  ): void {
    const { trial } = seen
    // What belongs to no step is hidden behind the other differences, and shows once these are accepted.
    const hidden = trial.verdicts
      .filter(({ verdict }) => verdict.kind === 'mismatch' && verdict.stepIndex === undefined)
      .map((one) => ({ ...trial, verdicts: [one] }))
    const all = [trial, ...hidden].flatMap((one) => this.differencesIn(one).all)
    for (const difference of all) {
      const { known, key, mismatch } = difference
      if (known || !mayFollowWrite(key) || (mismatch.stepIndex ?? fromStep) < fromStep) continue
      this.again(cause, { ...seen, difference }, true)
    }
    this.queue.forget(seen, fromStep)
  }

  private conclude(waiting: WaitingDifference, conclusion: InvestigationResult): Cause | undefined {
    const { difference, from } = waiting
    if (conclusion.kind === 'doubtful') return void this.record.nothing(conclusion.because, from)
    const often = conclusion.status === 'unconfirmed' && this.losses.oftenText(difference)
    if (often) return void this.asSeen(waiting, often, this.causes.lastLike(difference.key))
    const smallest = keyOfFinding(conclusion, this.sides)
    const known = this.options.known.ofFinding(conclusion, smallest)
    this.options.known.learn(difference.key, known)
    if (known) {
      this.record.accepted(occurrenceOf(known, smallest, true), from)
      return known
    }
    // It proves nothing about others that look like it, and none of them is left out.
    if (conclusion.status === 'unconfirmed')
      return void this.record.finding(conclusion, conclusion.id, waiting)
    const isElsewhere = elsewhereText({ blame: conclusion.attribution?.blame }) !== undefined
    const causes = isElsewhere ? this.elsewhere : this.causes
    const failed = isElsewhere ? undefined : this.failedBefore(conclusion)
    const cause = failed ?? causes.add(conclusion, difference.key, smallest)
    if (!isElsewhere) this.ids.add(cause)
    this.record.finding(conclusion, cause, waiting)
    this.learn(difference, cause)
    return cause
  }

  /** If rows are wrong because a step failed with a known error, or the subject went on after its error, the cause of that. */
  private failedBefore({ trial, write }: Finding): string | undefined {
    if (!write) return undefined
    const comparing = this.options.oracles.filter((one) => !one.judgesSubjectAlone)
    const { all } = this.differencesIn(judged(trial.evidence, this.sides, comparing))
    const failed = all.find(
      (one) =>
        one.mismatch.stepIndex === write.stepIndex &&
        ((one.key.kind === 'outcome' && errorOf(one.key)) || one.key.fault === GOES_ON),
    )
    return failed && this.causes.explaining(failed)
  }

  private originOf(from: CaseId): CaseId | undefined {
    return this.options.isFile ? undefined : from
  }

  /** The status of a server that never reports a transaction is not compared any more. Any other may have more wrong ones. */
  private learn({ key }: CaseDifference, cause: string): void {
    if (key.kind !== 'status' || this.isStatusTold) return
    this.causes.addKind('status', cause)
    this.sides.profile = { ...this.sides.profile, status: 'untold' }
  }
}

function occurrenceOf(
  known: KnownOccurrence['known'],
  { oracle, kind, shows }: DifferenceKey,
  isReduced: boolean,
): KnownOccurrence {
  // A cause or a write shows in many ways, for which `known check` must not call it too broad.
  const { cause, after, format } = known.known.match
  const plain = known.known.also?.includes(wayText({ shows, format }))
    ? 'other types'
    : `${kind}: ${shows}`
  const way = cause ?? (after === undefined ? plain : 'wrong rows')
  return { known, oracle, kind, shows: way, isReduced }
}

function textOf({ mismatch, evidence }: CaseDifference): string {
  return culprit(mismatch, evidence.plan)
}
