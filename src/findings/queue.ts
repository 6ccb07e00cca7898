import { gravityIn, MAY_WAIT } from '../model/gravity.js'
import type { CaseId } from '../model/plan.js'
import { QUESTIONS } from '../report/case-tables.js'
import type { Trial } from '../trial/trial.js'
import type { CaseDifference } from './differences.js'
import { formOf, isOfAnyStatement, symptomOf } from './identity/difference-key.js'
import { errorOf } from './looks.js'

/** A difference that nobody has looked into yet. */
export interface WaitingDifference {
  readonly difference: CaseDifference
  /** All differences of its case that are known without running it again. */
  readonly others: readonly CaseDifference[]
  readonly trial: Trial
  readonly from: CaseId
  /** Those of the same form that were seen while it waited. `known add` needs their answers. */
  readonly alike?: readonly WaitingDifference[]
}

/** Each keeps its whole trial in memory. */
const ALIKE_MAX = 50

/** The differences that wait to be looked into: one for each form of statement, the one with the shortest text. */
export class Queue {
  private readonly waiting = new Map<string, WaitingDifference>()
  /** By symptom: how often one was taken. */
  private readonly taken = new Map<string, number>()

  get all(): readonly WaitingDifference[] {
    return [...this.waiting.values()].sort((one, other) => this.turnOf(one) - this.turnOf(other))
  }

  get isEmpty(): boolean {
    return this.waiting.size === 0
  }

  /** Whether one of them is too grave to be left when the run is over. */
  get isUrgent(): boolean {
    return [...this.waiting.values()].some((one) => gravity(one) < MAY_WAIT)
  }

  /** False where one like it waits already. */
  add(one: WaitingDifference): boolean {
    const { key } = one.difference
    const form = formOf(key)
    const before = this.waiting.get(form)
    const { alike = [], ...last } = before ?? one
    const [kept, other] = sizeOf(one) < sizeOf(last) ? [one, last] : [last, one]
    const isKept = before && !isOfAnyStatement(key) && alike.length < ALIKE_MAX
    this.waiting.set(form, { ...kept, alike: isKept ? [...alike, other] : alike })
    return before === undefined
  }

  /** The gravest one, but not always of the same symptom. With `isUrgentFirst`, none that may wait comes in between. */
  take(isUrgentFirst = false): WaitingDifference | undefined {
    const { all } = this
    const next = all.find((one) => isUrgentFirst && gravity(one) < MAY_WAIT) ?? all[0]
    if (!next) return undefined
    const symptom = symptomIn(next)
    this.taken.set(symptom, (this.taken.get(symptom) ?? 0) + 1)
    return this.takeLike(next.difference)
  }

  /** The one of this form, out of turn. */
  takeLike({ key }: CaseDifference): WaitingDifference | undefined {
    const like = this.waiting.get(formOf(key))
    this.waiting.delete(formOf(key))
    return like
  }

  /** Removes the differences of one trial, from this step on. */
  forget({ trial }: Pick<WaitingDifference, 'trial'>, fromStep = 0): void {
    for (const [form, one] of this.waiting) {
      const { stepIndex = Number.POSITIVE_INFINITY } = one.difference.mismatch
      if (one.trial === trial && stepIndex >= fromStep) this.waiting.delete(form)
    }
  }

  private turnOf(one: WaitingDifference): number {
    const times = this.taken.get(symptomIn(one)) ?? 0
    // Lesser differences of small questions rank just before all other lesser ones: they reduce quickly, and explain larger cases.
    const isEarly = gravity(one) >= MAY_WAIT && one.from.workload === QUESTIONS
    // Of one symptom that fills the queue, others of the next classes come in between.
    return (isEarly ? MAY_WAIT - 1 / gravity(one) : gravity(one)) + times / 2
  }
}

/** A server may give all errors one class, so the message of a small question counts, too. */
function symptomIn({ difference: { key }, from }: WaitingDifference): string {
  return (from.workload === QUESTIONS && errorOf(key)) || symptomOf(key)
}

function gravity({ difference: { key } }: WaitingDifference): number {
  // The wrong rows of a write say more than its count.
  return gravityIn(key.oracle, key.kind) + (key.kind === 'affected-rows' ? 1 / 4 : 0)
}

function sizeOf({ difference: { mismatch, key } }: WaitingDifference): number {
  return key.skeleton.length + (mismatch.stepIndex ?? 0)
}
