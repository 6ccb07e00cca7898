import { AffectedObjects } from '../../compare/affected-objects.js'
import { hasConsequences } from '../../compare/consequences.js'
import { isOutage } from '../../compare/outage.js'
import { compareWithReference } from '../../compare/state-mismatch.js'
import type { CaseId, Step } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { isDataMismatch } from '../../core/severity.js'
import { getObjectName } from '../../core/state.js'
import {
  getObservation,
  type Ledger,
  type LoggedExecution,
  listLogged,
  type Observation,
} from '../../execute/both-sides/ledger.js'
import { recurs } from '../../execute/both-sides/recurrence.js'
import type { Trial } from '../../execute/both-sides/trial-settings.js'
import { filterMismatches } from '../confirm/focus-oracle.js'
import { listCaseDifferences } from '../group/differences.js'
import { countExcusedParts, excuseObservation, listObservations } from './excuses.js'
import type { KnownDifferences } from './known/known-differences.js'

/** A trial with only the mismatches that need triage. */
export interface OpenTrial {
  readonly trial: Trial
  readonly from: CaseId
}

/**
 * Hands triage the ledger's mismatches that have neither an excuse nor a finding: those of executions that
 * nobody passed on, and those that waited behind another mismatch. Excuses the ones that follow from it.
 */
export class OpenMismatches {
  /** For a mismatch, the same one in another execution of its case, which gets the triage. */
  private readonly twins = new WeakMap<Observation, Observation>()
  /** The executions of a case that came after this one. */
  private readonly reruns = new WeakMap<LoggedExecution, Trial[]>()
  /** How many excuses an execution had when it was last handed out. */
  private readonly handedOut = new WeakMap<LoggedExecution, number>()
  private readonly crashes = new Set<Observation>()

  constructor(
    readonly ledger: Ledger,
    private readonly sides: { readonly profile: Profile },
    private readonly known: KnownDifferences,
  ) {}

  /** Notes that triage has queued the mismatches of a trial. */
  receive(trial: Trial, from: CaseId): void {
    const own = listLogged(trial)
    const executions = new Set(own.map(({ execution }) => execution))
    for (const one of executions) one.isReceived = true
    for (const one of own) if (one.kind === 'crash') this.crashes.add(one)
    for (const other of this.ledger.listOpen(from).filter((one) => !executions.has(one))) {
      const reruns = this.reruns.get(other) ?? []
      if (other.isReceived && reruns.length < RERUNS_MAX) this.reruns.set(other, [...reruns, trial])
      for (const one of other.unexcused) {
        const twin = this.twins.has(one) ? undefined : own.find((it) => recurs(one, it))
        if (twin) this.twins.set(one, twin)
      }
    }
  }

  /** Returns an execution that triage has not received, without the mismatches that it has from another. */
  takeUnreceived(from?: CaseId): OpenTrial | undefined {
    const execution = this.ledger.listOpen(from).find(({ isReceived }) => !isReceived)
    if (!execution?.trial) return undefined
    execution.isReceived = true
    const open = execution.unexcused.filter((one) => !this.twins.has(one))
    return { trial: keepObservations(execution.trial, open), from: execution.from }
  }

  /** Whether `takeLeftover` may have work. */
  hasLeftover(from?: CaseId): boolean {
    return this.ledger.listOpen(from).some((one) => this.isDue(one))
  }

  /**
   * Call this when nothing waits for triage. Excuses consequences, and returns what is then left of
   * one execution. The same mismatches come back only if triage has excused some of them.
   */
  takeLeftover(from?: CaseId): OpenTrial | undefined {
    this.excuseRecurrences(from)
    // The latest execution goes first, because those that it replaces may only repeat it.
    for (const execution of this.ledger.listOpen(from).toReversed()) {
      if (!this.isDue(execution)) continue
      this.excuseConsequences(execution)
      this.handedOut.set(execution, countExcuses(execution))
      // A failing command has a finding for the twin, and for the connection that a crash has closed.
      const open = execution.unexcused.filter((one) => !this.isShown(one))
      const trial = open[0]?.trial
      if (trial) return { trial: keepObservations(trial, open), from: execution.from }
      if (execution.unexcused.length > 0) execution.release()
    }
    return undefined
  }

  private isDue(execution: LoggedExecution): boolean {
    return execution.isReceived && this.handedOut.get(execution) !== countExcuses(execution)
  }

  private isShown(one: Observation): boolean {
    const twin = this.twins.get(one)
    return twin !== undefined && !twin.excuse && !this.ledger.open.has(twin.execution)
  }

  private excuseRecurrences(from: CaseId | undefined): void {
    const open = this.ledger
      .listOpen(from)
      .toReversed()
      .flatMap(({ unexcused }) => unexcused)
    for (const one of open) {
      follow(one, this.twins.get(one), 'the same statement gave the same wrong result')
      if (one.kind === 'crash') this.crashes.add(one)
    }
    // A crash closes the connections of all cases that run beside it.
    for (const one of open.filter(({ kind }) => kind === 'crash')) {
      const cause = [...this.crashes].find(
        (it) => it.excuse && overlap(one.execution, it.execution),
      )
      follow(one, cause, 'the server crashed while both ran')
    }
  }

  private excuseConsequences(execution: LoggedExecution): void {
    const { trial } = execution
    if (!trial || execution.unexcused.length === 0) return
    const { all, blockedAt } = listCaseDifferences(trial, this.sides.profile, this.known)
    // A mismatch that triage lists is independent of the others, so it needs its own excuse.
    const listed = new Set(all.flatMap(listObservations))
    const causes = [...listed].filter(({ excuse }) => excuse)
    const affected = listAffectedObjects(execution, trial, this.sides.profile)
    const masked = { trial, blockedAt, affected, reruns: this.reruns.get(execution) ?? [] }
    for (const one of execution.unexcused.filter((it) => !listed.has(it)))
      for (const cause of causes) {
        const evidence = one.excuse ? undefined : explainConsequence(one, cause, masked)
        if (evidence) follow(one, cause, evidence)
      }
  }
}

function follow(one: Observation, cause: Observation | undefined, evidence: string): void {
  if (cause) excuseObservation(one, { reason: 'follows', evidence }, cause)
}

/** Each keeps its trial in memory. */
const RERUNS_MAX = 8

interface MaskedCase {
  readonly trial: Trial
  /** The step whose mismatch may cause any later one. */
  readonly blockedAt: number | undefined
  readonly affected: AffectedObjects
  readonly reruns: readonly Trial[]
}

/** Returns the shared object or the experiment by which one mismatch follows from another. */
function explainConsequence(
  { mismatch, oracle, kind }: Observation,
  cause: Observation,
  { trial: { evidence }, blockedAt, affected, reruns }: MaskedCase,
): string | undefined {
  const [at, causeAt] = [mismatch.stepIndex, cause.mismatch.stepIndex]
  if (isOutage(cause.mismatch)) return 'the server was down'
  if (at !== undefined && at === causeAt) return 'it is in the same statement'
  if (evidence.concurrent)
    return isDataMismatch(cause.kind) || causeAt === blockedAt
      ? 'the clients share their tables'
      : undefined
  if (causeAt === undefined || causeAt !== blockedAt || (at ?? Infinity) < causeAt) return undefined
  if (affected.isEverything) return `step ${causeAt + 1} left the sessions in different states`
  const tables =
    kind === 'state' ? compareWithReference(evidence)?.keys.map(getObjectName) : undefined
  const isShared =
    at === undefined
      ? tables?.every((name) => affected.has(name))
      : affected.causeOf(at) !== undefined
  if (isShared) return `it concerns an object that step ${causeAt + 1} has changed`
  // This oracle has shown that the statement shares no object, so a rerun could only hide a rare bug.
  if (oracle.judgeEachStep && isDataMismatch(kind)) return undefined
  const step = evidence.plan.steps[causeAt] as Step
  return reruns.some((one) => !one.evidence.plan.steps.includes(step))
    ? `the case was judged again without step ${causeAt + 1}`
    : undefined
}

/** The objects that the excused mismatches may have left different, and those that were written from them. */
function listAffectedObjects(
  { observations }: LoggedExecution,
  { evidence }: Trial,
  profile: Profile,
): AffectedObjects {
  const affected = new AffectedObjects(evidence.plan, profile)
  const causes = observations.filter(
    ({ excuse, mismatch }) => excuse && hasConsequences(mismatch, evidence, profile),
  )
  const steps = new Set(causes.map(({ mismatch }) => mismatch.stepIndex))
  for (const at of evidence.concurrent ? [] : evidence.plan.steps.keys())
    if (steps.has(at) || affected.causeOf(at) !== undefined) affected.add(evidence, at, at)
  return affected
}

function overlap(one: LoggedExecution, other: LoggedExecution): boolean {
  return one !== other && one.startedAt < other.endedAt && other.startedAt < one.endedAt
}

function countExcuses({ observations }: LoggedExecution): number {
  return observations.reduce((sum, one) => sum + (one.excuse ? 1 : 0) + countExcusedParts(one), 0)
}

function keepObservations(trial: Trial, kept: readonly Observation[]): Trial {
  const isKept = new Set<Observation | undefined>(kept)
  const verdicts = trial.verdicts.map(({ oracle, verdict }) => ({
    oracle,
    verdict: filterMismatches(verdict, (one) => isKept.has(getObservation(one))),
  }))
  return { ...trial, verdicts }
}
