import { listWrongObjects } from '../../compare/damage.js'
import { covers, type Excuse, type ObservedKind, type ObservedResult } from '../../core/excuse.js'
import type { Gap } from '../../core/gap.js'
import type { Evidence } from '../../core/history.js'
import { type CaseId, statementAt } from '../../core/plan.js'
import { isFatalMismatch } from '../../core/severity.js'
import type { Verdict } from '../../core/verdict.js'
import { type Mismatch, mismatchesIn, type Oracle } from '../../core/verdict.js'
import type { EventBody } from '../../report/events.js'
import { skeleton } from '../../sql/skeleton.js'
import type { DecidedCommit } from './indeterminate-commits.js'
import { hashMismatch, type PlacedMismatch } from './recurrence.js'

/** One plan that was executed on both sides, with the verdicts of all oracles in their order. */
export interface Trial {
  readonly evidence: Evidence
  readonly verdicts: readonly { readonly oracle: Oracle; readonly verdict: Verdict }[]
  /** The oracles that did not apply. */
  readonly notJudgedBy?: readonly Oracle[]
  /** What the case needs checked, and the verdicts neither compared nor excused. */
  readonly uncovered?: readonly Gap[]
  /** The commits whose response was lost, and whether they were applied. */
  readonly commits?: readonly DecidedCommit[]
  /** Why the serial replay on the reference needed more than one attempt. */
  readonly lost?: readonly string[]
  /** For a repeated case, the number of runs including this one. */
  readonly runs?: number
  /** Its entry in the ledger, if it has one. */
  readonly execution?: LoggedExecution
}

/** One mismatch of one execution. It fails the command unless it is excused. */
export interface Observation extends ObservedKind, PlacedMismatch {
  readonly id: string
  readonly execution: LoggedExecution
  /** The latest judgement of the execution that has this mismatch. */
  trial: Trial
  mismatch: Mismatch
  /** What the event log says about it. */
  readonly result: ObservedResult
  excuse?: Excuse
}

export type { PlacedMismatch }

/** A logged mismatch carries its observation under this key, and so does every copy of it. */
const OBSERVATION = Symbol('observation')
type LoggedMismatch = Mismatch & { readonly [OBSERVATION]?: Observation }

export function getObservation(mismatch: LoggedMismatch): Observation | undefined {
  return mismatch[OBSERVATION]
}

export function listLogged(trial: Trial): readonly Observation[] {
  return listPlacedMismatches(trial).flatMap(({ mismatch }) => getObservation(mismatch) ?? [])
}

export function isLogged(trial: Trial): boolean {
  return listPlacedMismatches(trial).every(({ mismatch }) => getObservation(mismatch))
}

export function listPlacedMismatches(trial: Trial): readonly PlacedMismatch[] {
  return trial.verdicts.flatMap(({ oracle, verdict }) =>
    mismatchesIn(verdict).map((mismatch) => ({ trial, oracle, mismatch })),
  )
}

/**
 * Writes the executions on the subject, their mismatches and the excuses to the event log, from which
 * the exit code is computed. It also keeps the unexcused ones, so that triage can ask for them.
 */
export class Ledger {
  /** The executions with a mismatch that has neither an excuse nor a finding. */
  readonly open = new Set<LoggedExecution>()
  /** Counts the starts and ends of executions, which shows whether two of them overlapped. */
  clock = 0
  /** Called after an excuse has been logged. */
  onExcuse: ((one: Observation) => void) | undefined

  constructor(readonly emit: (event: EventBody) => void = () => undefined) {}

  begin(from: CaseId, purpose: LoggedExecution['purpose'] = 'test'): LoggedExecution {
    return new LoggedExecution(this, from, purpose)
  }

  /** Logs the mismatches of a trial that are not logged yet, as an execution of their own. */
  add(trial: Trial, from: CaseId, purpose?: LoggedExecution['purpose']): Trial {
    return isLogged(trial) ? trial : this.begin(from, purpose).judge(trial)
  }

  listOpen(from?: CaseId): readonly LoggedExecution[] {
    return [...this.open].filter(
      (one) =>
        !from ||
        (!one.isKeptBack && one.from.workload === from.workload && one.from.index === from.index),
    )
  }
}

/** Beyond this many mismatches in one execution, identical wrong tags and types share an observation. */
const UNFOLDED_MAX = 40
const FOLDED_KINDS: readonly string[] = ['tag', 'type', 'column-names', 'status', 'protocol']

export class LoggedExecution {
  id = ''
  readonly observations: Observation[] = []
  readonly startedAt: number
  endedAt = Number.POSITIVE_INFINITY
  /** The latest judgement. */
  trial: Trial | undefined
  /** Whether triage or `check` has received it. */
  isReceived = false
  /** Its command triages it in parts, so `listOpen` omits it for its case. */
  isKeptBack = false
  /** For a missing response that no oracle reports: the execution that had it. */
  parent: LoggedExecution | undefined
  private openCount = 0

  constructor(
    readonly ledger: Ledger,
    readonly from: CaseId,
    readonly purpose: 'test' | 'experiment',
  ) {
    this.start()
    this.startedAt = ledger.clock
  }

  private start(): void {
    const { ledger, purpose } = this
    const { workload, index } = this.from
    this.id = `E${++ledger.clock}`
    ledger.emit({ type: 'execution-started', execution: this.id, workload, index, purpose })
  }

  get unexcused(): readonly Observation[] {
    return this.observations.filter(({ excuse }) => !excuse)
  }

  /**
   * Logs every mismatch of the trial, and returns the trial with their observations attached. A later judgement
   * with further mismatches is logged under a new id.
   */
  judge(judged: Trial, cutSteps?: number): Trial {
    if (this.trial) this.start()
    const { length } = this.observations
    const folded = new Map<string, Observation>()
    const trial = attachObservations({ ...judged, execution: this }, (one) => {
      const key = this.observations.length >= UNFOLDED_MAX && buildFoldKey(one)
      const observation = (key && folded.get(key)) || this.createObservation(one, judged)
      if (key) folded.set(key, observation)
      return observation
    })
    this.trial = trial
    this.endedAt = Math.min(this.endedAt, ++this.ledger.clock)
    this.openCount += this.observations.length - length
    if (this.openCount > 0) this.ledger.open.add(this)
    const observations = this.observations
      .slice(length)
      .map(({ id, oracle, kind, isFatal, result }) => ({
        id,
        oracle: oracle.name,
        kind,
        ...(isFatal && { isFatal }),
        ...result,
      }))
    this.ledger.emit({ type: 'execution-judged', execution: this.id, observations, cutSteps })
    return trial
  }

  private createObservation({ oracle, mismatch }: PlacedMismatch, trial: Trial): Observation {
    const id = `${this.id}.${this.observations.length + 1}`
    const kind = { kind: mismatch.mismatch, isFatal: isFatalMismatch(mismatch) }
    const objects = listWrongObjects(mismatch)
    const result = {
      stepIndex: mismatch.stepIndex,
      ...hashMismatch({ trial, oracle, mismatch }),
      ...(objects.length > 0 && { objects }),
    }
    const observation = { id, execution: this, trial, oracle, mismatch, result, ...kind }
    this.observations.push(observation)
    return observation
  }

  /** Only src/triage/excuse/ calls this. An excuse that does not cover the mismatch is ignored. */
  addExcuse(observation: Observation, excuse: Omit<Excuse, 'cause'>, cause?: Observation): void {
    const { place, digest } = observation.result
    const { predicts = { kind: 'result', place, digest } } = excuse
    const stated = { ...excuse, predicts, cause: cause?.id }
    const one = { ...observation, ...observation.result }
    if (observation.excuse || !covers(stated, one, cause?.excuse && cause)) return
    observation.excuse = stated
    this.ledger.emit({ type: 'mismatch-excused', observation: observation.id, ...stated })
    this.ledger.onExcuse?.(observation)
    this.openCount -= 1
    if (this.openCount === 0) this.release()
  }

  /** Frees the execution, for example once a finding shows it. The log still has its mismatches. */
  release(): void {
    this.ledger.open.delete(this)
  }
}

/** Attaches the observation that `find` returns to each mismatch that has none. */
export function attachObservations(
  given: Trial,
  find: (one: PlacedMismatch) => Observation | undefined,
): Trial {
  const verdicts: Trial['verdicts'][number][] = []
  const trial = { ...given, verdicts }
  const attached = new Set<Observation>()
  for (const { oracle, verdict } of given.verdicts) {
    const [first, ...others] = mismatchesIn(verdict).map((one): Mismatch => {
      const observation = getObservation(one)
        ? undefined
        : find({ trial: given, oracle, mismatch: one })
      if (!observation) return one
      const mismatch: LoggedMismatch = { ...one, [OBSERVATION]: observation }
      if (!attached.has(observation)) Object.assign(observation, { trial, mismatch })
      attached.add(observation)
      return mismatch
    })
    verdicts.push({ oracle, verdict: first ? { ...first, ...(others[0] && { others }) } : verdict })
  }
  return trial
}

function buildFoldKey({ trial, oracle, mismatch }: PlacedMismatch): string | undefined {
  const { mismatch: kind, summary, reference, subject, stepIndex } = mismatch
  if (!FOLDED_KINDS.includes(kind)) return undefined
  const { sql = '', delivery } = statementAt(trial.evidence.plan, stepIndex) ?? {}
  return JSON.stringify([oracle.name, summary, reference, subject, skeleton(sql), delivery])
}
