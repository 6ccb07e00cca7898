import type { ClientEvent } from '../../core/client.js'
import { Interrupted } from '../../core/errors.js'
import type { Evidence, History, StepRecord } from '../../core/history.js'
import { hasUnknownCommit } from '../../core/outcome.js'
import type { Plan } from '../../core/plan.js'
import type { Oracle } from '../../core/verdict.js'
import { wrapWithOverrides } from '../../core/wrap.js'
import type { Reading } from '../earlier-states.js'
import { findLostOutcome, isLostCommit } from '../ends-connection.js'
import type { ExecutionObserver } from '../execute.js'
import { judgeCutClients } from './cut-clients.js'
import { type CutReadings, judgeCutReadings } from './cut-readings.js'
import { isCutShort } from './cut-short.js'
import type { BothSides } from './one-side.js'
import { listPermittedRejections } from './permitted-rejections.js'
import type { Observer, Sides, Trial } from './trial-settings.js'
import { judgeDroppedCommits, unanswered } from './unanswered.js'

interface ObservedRun {
  readonly observer: Observer
  readonly plan: Plan
  readonly sides: Sides
  readonly both: BothSides
  readonly judge: (evidence: Evidence, oracles: readonly Oracle[]) => Trial
}

/**
 * Executes a plan, and logs the mismatches of each of its executions before anyone else sees them.
 * If it is cut off, the steps that both sides have answered are judged, and so are the states that were read.
 */
export async function observeExecutions(
  run: ObservedRun,
  execute: (both: BothSides) => Promise<readonly Trial[]>,
): Promise<readonly Trial[]> {
  const { ledger, from } = run.observer
  const first = ledger.begin(from)
  const log = (trial: Trial, at: number, cutSteps?: number): Trial => {
    const logged = (at === 0 ? first : ledger.begin(from)).judge(trial, cutSteps)
    for (const lost of listLostResponses(trial, run)) {
      const { execution } = ledger.add(lost, from)
      if (execution) execution.parent = logged.execution
    }
    return logged
  }
  const progress = new Progress(run)
  try {
    return (await execute(progress.both)).map((trial, at) => log(trial, at))
  } catch (error) {
    if (!isCutShort(error)) throw error
    const oracles = run.both.asSubject.oracles.filter(
      ({ readsState, checks, predict }) => !readsState && !checks && !predict,
    )
    for (const [at, one] of progress.listExecutions().entries()) {
      const left = run.plan.steps.length - one.answered.plan.steps.length
      log(
        run.judge(one.answered, oracles),
        at,
        at === 0 && error instanceof Interrupted ? left : undefined,
      )
      for (const trial of judgeCutReadings(one, run.both.asSubject.oracles, run.judge))
        ledger.add(trial, from)
    }
    const cut = { plan: run.plan, clients: progress.clients }
    const failed = judgeCutClients(cut, run.sides, run.both.asSubject.oracles)
    if (failed) ledger.add(failed, from)
    throw error
  } finally {
    progress.close()
  }
}

/** A missing response is a mismatch whichever oracles were chosen. Concurrent clients have their own oracles for it. */
function listLostResponses({ evidence, verdicts }: Trial, run: ObservedRun): readonly Trial[] {
  if (evidence.concurrent) return []
  const isJudged = verdicts.some(({ oracle }) => oracle.judgeEachStep || oracle === unanswered)
  const missing = isJudged ? undefined : run.judge(evidence, [unanswered])
  // A probe for unsupported features has no oracles. Its statements are not the case's, so only a crash counts.
  const isCounted =
    run.both.asSubject.oracles.length > 0 || evidence.subject.records.some(findLostOutcome)
  return [
    ...(missing && isCounted ? [missing] : []),
    ...judgeDroppedCommits(evidence, run.sides.profile),
  ]
}

/** Keeps the responses of both sides as they arrive. */
class Progress {
  readonly both: BothSides
  private reference: readonly StepRecord[] = []
  /** For each execution on the subject: its records, and how many of them came before the run's end. */
  private readonly subject = new Map<readonly StepRecord[], number>()
  /** For each group of concurrent clients on the subject: the requests that were completed before the run's end. */
  readonly clients: (readonly ClientEvent[])[] = []
  /** The states that each execution has read, by its records. */
  private readonly readings = new WeakMap<readonly StepRecord[], readonly Reading[] | undefined>()
  private cutNs: bigint | undefined

  constructor(private readonly run: ObservedRun) {
    const { asReference, asSubject } = run.both
    const { settings } = asSubject
    const before: ExecutionObserver['before'] = (moment) => {
      this.reference = moment.records
      this.readings.set(moment.records, moment.readings)
      return asReference.watch?.before(moment)
    }
    const watch = wrapWithOverrides<ExecutionObserver>(
      asReference.watch ?? { isPassive: true, before },
      { before },
    )
    const onStep: typeof settings.onStep = (step) => {
      const isCut = settings.signal?.aborted && isUnknown(step.records.at(-1))
      if (!isCut) this.subject.set(step.records, step.records.length)
      this.readings.set(step.records, step.readings)
      settings.onStep?.(step)
    }
    const onClients: typeof settings.onClients = (group) => {
      this.clients.push(group.events.filter((event) => this.isBeforeCut(event)))
      settings.onClients?.(group)
    }
    if (run.plan.clients) settings.signal?.addEventListener('abort', this.noteCut)
    // The reference gets the plan of concurrent clients only afterward, with other steps.
    this.both = run.plan.clients
      ? { asReference, asSubject: { ...asSubject, settings: { ...settings, onClients } } }
      : {
          asReference: { ...asReference, watch },
          asSubject: { ...asSubject, settings: { ...settings, onStep } },
        }
  }

  private readonly noteCut = (): void => {
    this.cutNs = this.run.both.asSubject.settings.nowNs()
  }

  private isBeforeCut(event: ClientEvent): boolean {
    return this.cutNs === undefined || event.kind === 'note' || event.completedNs < this.cutNs
  }

  close(): void {
    this.run.both.asSubject.settings.signal?.removeEventListener('abort', this.noteCut)
  }

  /** The readings and the evidence of each execution. The evidence goes up to the first step at which the reference would have had to follow the subject. */
  listExecutions(): readonly CutReadings[] {
    const all = this.subject.size > 0 ? [...this.subject] : [[[], 0] as const]
    return all.map(([records, answered]) => {
      const whole = this.toEvidence(records, Math.min(answered, this.reference.length))
      const rejected = listPermittedRejections(whole).map(({ stepIndex }) => stepIndex)
      const end = whole.subject.records.findIndex(
        (record, at) =>
          rejected.includes(at) ||
          record.rejection !== undefined ||
          hasUnknownCommit(record.outcomes[0]) ||
          isUnknown(this.reference[at]) ||
          whole.plan.steps[at]?.kind === 'fault' ||
          isLostCommit(whole.plan.steps[at - 1], records[at - 1] ?? record),
      )
      return {
        answered: end < 0 ? whole : this.toEvidence(records, end),
        subject: this.readings.get(records) ?? [],
        reference: this.readings.get(this.reference) ?? [],
        toEvidence: (length) => this.toEvidence(records, length),
      }
    })
  }

  private toEvidence(records: readonly StepRecord[], length: number): Evidence {
    const { plan, sides } = this.run
    const cut = (side: 'reference' | 'subject', all: readonly StepRecord[]): History => ({
      target: sides[side].facts,
      records: all.slice(0, length),
      state: [],
    })
    return {
      plan: { ...plan, steps: plan.steps.slice(0, length) },
      reference: cut('reference', this.reference),
      subject: cut('subject', records),
    }
  }
}

function isUnknown(record: StepRecord | undefined): boolean {
  return record?.outcomes.some(({ kind }) => kind === 'unknown') === true
}
