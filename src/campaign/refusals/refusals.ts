import { classesOf, isRefusalOfGood, isSentAsRefusal } from '../../judge/error-class.js'
import { firstLine } from '../../model/clip.js'
import type { ErrorClass } from '../../model/error-class.js'
import type { Evidence, StepRecord } from '../../model/history.js'
import { type Failure, isSuccess, type Outcome } from '../../model/outcome.js'
import { type Plan, type Step, statementAt } from '../../model/plan.js'
import type { Refused } from '../../model/profile.js'
import type { Delivery } from '../../model/statement.js'
import { asSimpleQueries } from '../../reduce/delivery.js'
import { isRead } from '../../sql/statement-kind.js'
import type { Trial } from '../../trial/trial.js'
import { FAILS, needsOfSteps, needText } from './statement-needs.js'
import { isStored, StoredTypes } from './stored-types.js'

interface Refusal {
  /** The endpoint does not support at least one of these features. */
  readonly needs: ReadonlySet<string>
  /** The reason. `%` stands for the feature that the endpoint most likely lacks, by what is known now. */
  readonly because: string
  times: number
  /** `old`: learned in an earlier run. `sure`: stays valid although each of its features has worked at times. */
  readonly trust?: 'old' | 'sure'
}

/** After this number of lost connections, a delivery is no longer used for such statements in the run. */
const LOST_BY_DELIVERY_MAX = 3

export type RefusalReasons = readonly { readonly because: string; readonly count: number }[]

export interface SupportedPlan {
  readonly plan: Plan
  readonly refused: RefusalReasons
  /** Statements that are sent as simple queries, because the endpoint refuses only the planned delivery. */
  readonly simplified: RefusalReasons
}

/**
 * Learns what an endpoint refuses while cases run. When a statement succeeds, the endpoint supports every feature in
 * it. When one is refused, the reason is among its features that have never succeeded. So the possible reasons become
 * fewer with every case.
 */
export class Refusals {
  readonly stored: StoredTypes
  private readonly known = new Set<string>()
  private readonly refusals: Refusal[]
  private readonly lost = new Map<string, number>()

  constructor(before: readonly Refused[] = []) {
    this.stored = new StoredTypes(before)
    this.refusals = before.map(({ needs, because }) => ({
      needs: new Set(needs.filter((need) => !isStored(need))),
      because,
      times: 0,
      trust: 'old' as const,
    }))
  }

  /** What is known now. Each entry lists only features that have never worked. */
  get all(): readonly Refused[] {
    const others = this.refusals.flatMap((refusal) => {
      const { because } = refusal
      const unknown = [...this.needsNow(refusal)].sort()
      return unknown.length > 0 ? [{ needs: unknown, because: reasonText(because, unknown) }] : []
    })
    return [...this.stored.all, ...others]
  }

  get dependsOnResultTypes(): boolean {
    return this.all.some(({ needs }) => needs.some((need) => need.includes('result:')))
  }

  /**
   * Changes the steps that need all features of a refusal. They are sent as simple queries where that needs fewer
   * features, and are left out otherwise.
   */
  supportedPart(plan: Plan, reference: readonly StepRecord[]): SupportedPlan {
    const reasons = this.refusals.map((refusal) => {
      const needs = this.needsNow(refusal)
      return { refusal, needs, because: reasonText(refusal.because, needs) }
    })
    const reasonFor = (all: ReadonlySet<string> = new Set()) =>
      reasons.find(({ needs }) => isWithin(needs, all))
    const [refused, simplified] = [new Map<string, number>(), new Map<string, number>()]
    const needs = needsOfSteps(plan, reference)
    const parts = plan.steps.map((step, index) => {
      const reason = reasonFor(needs[index])
      if (!reason || isTriedAgain(reason.refusal)) return [step]
      const { because } = reason
      const simple = asSimpleQueries(step).filter((one, at) => {
        const alone = { ...plan, steps: [one] }
        return !reasonFor(needsOfSteps(alone, answerAt(reference[index], at))[0])
      })
      count(simple.length > 0 ? simplified : refused, because)
      return simple
    })
    const changed = refused.size + simplified.size > 0 ? withParts(plan, parts) : plan
    return { plan: changed, refused: counted(refused), simplified: counted(simplified) }
  }

  /**
   * Learns from the statements that only the subject refuses with a clear error. It stops at the first refusal that may
   * have caused later ones. Returns whether anything new was learned.
   */
  learn({ evidence }: Trial): boolean {
    if (evidence.concurrent) return false
    const needs = this.seen(evidence)
    let isLearned = false
    for (const stepIndex of evidence.plan.steps.keys()) {
      const answer = refusedAt(evidence, stepIndex)
      if (!answer || evidence.subject.records[stepIndex]?.isReopened) continue
      if (!isCleanRefusal(answer)) break
      const why = `the endpoint refuses %: ${firstLine(answer.message).replaceAll('%', '')}`
      isLearned = this.add(needs[stepIndex], why) || isLearned
      if (hasFollowers(evidence, stepIndex)) break
    }
    // Only the last trial of a case is reported. Giving up a delivery before it would hide the lost connection.
    if (!isLearned) this.countLosses(evidence, needs)
    return isLearned
  }

  /** The steps after a lost connection that was not replaced say nothing about their deliveries. */
  private countLosses({ plan, subject }: Evidence, needs: readonly ReadonlySet<string>[]): void {
    for (const { stepIndex, outcomes, isReopened = false } of subject.records) {
      if (!outcomes.some(({ kind }) => kind === 'unknown' || kind === 'violation')) continue
      const { delivery = 'simple' } = statementAt(plan, stepIndex) ?? {}
      if (delivery !== 'simple') this.countLost(delivery, isReopened, needs[stepIndex])
      if (!isReopened) return
    }
  }

  /**
   * Gives up a delivery that never works, or whose lost connections cost the rest of their cases. One that has worked is given up only for
   * statements like the lost ones, so that a server that hangs at a Flush still has the rest of its extended protocol tested.
   */
  private countLost(delivery: Delivery, isReopened: boolean, all?: ReadonlySet<string>): void {
    const hasWorked = this.known.has(`delivery:${delivery}`)
    const forms = formsOf(delivery).filter(([need]) => hasWorked && all?.has(need))
    const needs = [`delivery:${delivery}`, ...forms.map(([need]) => need)]
    if (isReopened && needs.every((need) => this.known.has(need))) return
    const times = count(this.lost, needs.join())
    if (times !== LOST_BY_DELIVERY_MAX) return
    const how = forms.length > 0 ? ` with ${forms.map(([, words]) => words).join(' and ')}` : ''
    const because = `${times} statements had no proper answer at the delivery ${delivery}${how}`
    this.refusals.unshift({ needs: new Set(needs), because, times: 0, trust: 'sure' })
  }

  /** Remembers the features that have worked, and returns the features that each step needs. */
  private seen({ plan, reference, subject }: Evidence): readonly ReadonlySet<string>[] {
    const needs = needsOfSteps(plan, reference.records)
    for (const [index, record] of subject.records.entries())
      if (record.outcomes.every(isSuccess) && !isMisreadAt({ plan, reference, subject }, index))
        for (const need of needs[index] ?? []) this.known.add(need)
    return needs
  }

  private add(all: ReadonlySet<string> = new Set(), why: string): boolean {
    const needs = this.unknownOf(all)
    if (needs.size === 0) return false
    const isKnown = this.refusals.some((one) => isSame(this.needsNow(one), needs))
    if (!isKnown) this.refusals.push({ needs, because: why, times: 0 })
    return true
  }

  private needsNow({ needs, trust }: Refusal): ReadonlySet<string> {
    return trust === 'sure' ? needs : this.unknownOf(needs)
  }

  private unknownOf(needs: ReadonlySet<string>): ReadonlySet<string> {
    return new Set([...needs].filter((need) => !this.known.has(need)))
  }
}

/** The forms of a delivery for which a server has separate code, each with its words in a report. */
function formsOf(delivery: Delivery): readonly (readonly [need: string, words: string])[] {
  return [
    [`wire:${delivery} results`, 'binary results'],
    [`delivery:${delivery} with parameters`, 'parameters'],
    [`wire:${delivery} parameters`, 'binary parameters'],
    [`wire:${delivery} fetchRows`, 'a row limit'],
    [`wire:${delivery} messages`, 'the messages of a driver'],
    [FAILS, 'a statement that fails'],
  ]
}

function withParts(plan: Plan, parts: readonly (readonly Step[])[]): Plan {
  const steps = parts.flat()
  const clients = plan.clients?.map((client) => ({
    ...client,
    at: parts.slice(0, client.at).flat().length,
  }))
  return { ...plan, steps, ...(clients && { clients }) }
}

function answerAt(record: StepRecord | undefined, at: number): readonly StepRecord[] {
  return record ? [{ ...record, outcomes: record.outcomes.slice(at, at + 1) }] : []
}

function count(counts: Map<string, number>, key: string): number {
  const times = (counts.get(key) ?? 0) + 1
  counts.set(key, times)
  return times
}

function counted(counts: ReadonlyMap<string, number>): RefusalReasons {
  return [...counts].map(([because, count]) => ({ because, count }))
}

/**
 * The assumed reason may be wrong. As a test, the 4th, 16th, 64th, ... statement that it concerns is sent as planned.
 */
function isTriedAgain(refusal: Refusal): boolean {
  refusal.times += 1
  const { times, trust } = refusal
  return trust === undefined && times > 1 && Number.isInteger(Math.log2(times) / 2)
}

function reasonText(because: string, needs: Iterable<string>): string {
  return because.replace('%', () => needText(new Set(needs)))
}

function isSame(one: ReadonlySet<string>, other: ReadonlySet<string>): boolean {
  return one.size === other.size && isWithin(one, other)
}

/** Whether a statement with the features `all` needs every one of `needs`. An empty set matches no statement. */
function isWithin(needs: ReadonlySet<string>, all: ReadonlySet<string>): boolean {
  return needs.size > 0 && [...needs].every((need) => all.has(need))
}

/** Whether only the reference executes a step, or all statements of it. */
export function isRefusedAt(evidence: Evidence, stepIndex: number): boolean {
  return refusedAt(evidence, stepIndex) !== undefined || isMisreadAt(evidence, stepIndex)
}

/**
 * Whether the subject misunderstood a step that the reference executed. It may answer only one of several statements,
 * or take a table with a column `begin_time` for a BEGIN.
 */
function isMisreadAt({ plan, reference, subject }: Evidence, stepIndex: number): boolean {
  const ours = reference.records[stepIndex]?.outcomes ?? []
  const theirs = subject.records[stepIndex]?.outcomes ?? []
  if (ours.length === 0 || !ours.every(isSuccess)) return false
  if (theirs.length < ours.length) return true
  const step = plan.steps[stepIndex]
  const isOfTransactions = step?.kind !== 'statement' || OF_TRANSACTIONS.test(step.statement.sql)
  const tags = theirs.flatMap((outcome) => ('tag' in outcome ? [outcome.tag ?? ''] : []))
  return !isOfTransactions && tags.some((tag) => OF_TRANSACTIONS.test(tag))
}

const OF_TRANSACTIONS = /\b(?:begin|start|commit|end|rollback|abort)\b/i

/** Whether only the subject fails at a step, with an error that says that it does not support something. */
export function isCleanRefusalAt(evidence: Evidence, stepIndex: number): boolean {
  const answer = refusedAt(evidence, stepIndex)
  return answer !== undefined && isCleanRefusal(answer)
}

/**
 * The subject's answer to a step at which only the reference succeeds. Without a reference, every step succeeds there but
 * those that are meant to fail.
 */
function refusedAt({ plan, reference, subject }: Evidence, stepIndex: number): Outcome | undefined {
  const ours = reference.records[stepIndex]?.outcomes
  const isMeant = (statementAt(plan, stepIndex)?.expect ?? 'ok') !== 'ok'
  if (!ours?.every(isSuccess) || (ours.length === 0 && isMeant)) return undefined
  const last = subject.records[stepIndex]?.outcomes.at(-1)
  return last && !isSuccess(last) ? last : undefined
}

/** Whether later steps may fail because this one was refused: it writes, or it has aborted its transaction. */
function hasFollowers({ plan, subject }: Evidence, stepIndex: number): boolean {
  const step = plan.steps[stepIndex]
  const isFailed = subject.records[stepIndex]?.status === 'E'
  return isFailed || step?.kind !== 'statement' || !isRead(step.statement.sql)
}

const OF_LANGUAGE: ReadonlySet<ErrorClass> = new Set([
  'not-implemented',
  'parser',
] satisfies ErrorClass[])
const OF_NAMES: ReadonlySet<ErrorClass> = new Set(['binder', 'catalog'] satisfies ErrorClass[])

/** Objects that a plan creates. An endpoint that does not find one has lost it; that is no missing feature. */
const OF_THE_CASE =
  /\b(?:table|view|schema|relation|sequence|index|column|catalog|database|statement|portal)\b/i

/** The function is there, and the endpoint has lost the type of an argument. */
const AMBIGUOUS = /best candidate function/

/** What whoever runs the endpoint has forbidden. */
const FORBIDDEN = /\b(?:permission denied|configuration has been locked|in read-only mode)\b/i

function isCleanRefusal(answer: Outcome): answer is Failure {
  if (answer.kind !== 'error') return false
  if (FORBIDDEN.test(answer.message)) return true
  if (isSentAsRefusal(answer)) return isRefusalOfGood(answer)
  const classes = classesOf(answer)
  if (classes.some((one) => OF_LANGUAGE.has(one))) return true
  // The part after a prefix such as `Catalog Error: `.
  const said = firstLine(answer.message).replace(/^.*?\bError: /, '')
  return (
    classes.some((one) => OF_NAMES.has(one)) && !OF_THE_CASE.test(said) && !AMBIGUOUS.test(said)
  )
}
