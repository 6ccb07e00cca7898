import { firstLine } from '../../core/clip.js'
import { type Evidence, endsSession, type StepRecord } from '../../core/history.js'
import { isNotSent, isSuccess, isTimeout } from '../../core/outcome.js'
import { type Plan, type Step, statementAt } from '../../core/plan.js'
import type { Refused } from '../../core/profile.js'
import type { Delivery } from '../../core/statement.js'
import { listDependentSteps, SETUP_SKIPPED } from '../../execute/failed-setup.js'
import { isVariedBasic } from '../../generate/variations/variation.js'
import { pluralize } from '../../report/numbers.js'
import { isSelectOrDml } from '../../sql/statement-classes.js'
import { controlsTransaction } from '../../sql/statement-kind.js'
import { splitIntoSimpleQueries } from '../../triage/reduce/plans/delivery.js'
import { findRejection, hasWorkedAt, isLost, mayBreakLaterSteps } from './rejection.js'
import { describeLikelyCause, FAILS, needsOfStep, needsOfSteps } from './statement-needs.js'
import { isStored, StoredTypes } from './stored-types.js'

interface Refusal {
  /** The endpoint does not support at least one of these features. */
  readonly needs: ReadonlySet<string>
  /** The reason. `%` is a placeholder for the feature that is currently the most likely cause. */
  readonly because: string
  times: number
  /**
   * `old`: learned in an earlier run or from repeated failures, so not retried. `sure`: stays in force even though each of its features has
   * sometimes worked.
   */
  readonly trust?: 'old' | 'sure'
  /** A short plan whose last statement the endpoint rejected. */
  readonly sample?: Plan
}

/** After this many lost connections, the run stops using a protocol mode for similar statements. */
const LOSSES_PER_MODE_MAX = 3

const HUNG = 'a statement with % has hung'

const DELIVERY_FORM = /^delivery:([a-z]+)( with parameters| of several)?$/

type RefusalReasons = readonly { readonly because: string; readonly count: number }[]

/** A step that was sent as simple queries instead. */
interface PlannedForm {
  readonly step: Step
  readonly because: string
}

export interface SupportedPlan {
  readonly plan: Plan
  readonly refused: RefusalReasons
  /**
   * Statements that are sent as simple queries, because the endpoint rejects only their planned
   * protocol mode.
   */
  readonly simplified: RefusalReasons
}

/**
 * The features that an endpoint supports and rejects. A successful statement proves all of its features. A rejected
 * statement, once isolated, rules out the combination of its features that have never succeeded.
 */
export class Refusals {
  readonly stored: StoredTypes
  private readonly known = new Set<string>()
  private readonly refusals: Refusal[]
  private readonly lost = new Map<string, number>()
  private readonly plannedForms = new WeakMap<Step, PlannedForm>()

  constructor(before: readonly Refused[] = []) {
    this.stored = new StoredTypes(before)
    this.refusals = before.map(({ needs, because }) => ({
      needs: new Set(needs.filter((need) => !isStored(need))),
      because,
      times: 0,
      trust: 'old' as const,
    }))
  }

  /** The rules learned so far. Each lists only features that have never worked. */
  get all(): readonly Refused[] {
    const others = this.refusals.flatMap((refusal) => {
      const { because } = refusal
      const unknown = [...this.needsNow(refusal)].sort()
      return unknown.length > 0
        ? [{ needs: unknown, because: fillInLikelyCause(because, unknown) }]
        : []
    })
    return [...this.stored.all, ...others]
  }

  /** One rejected plan for each feature that has never worked. */
  get samples(): readonly { readonly feature: string; readonly plan: Plan }[] {
    return this.refusals.flatMap((refusal) => {
      const needs = this.needsNow(refusal)
      const { sample: plan } = refusal
      return plan && needs.size > 0 ? { feature: describeLikelyCause(needs), plan } : []
    })
  }

  get dependsOnResultTypes(): boolean {
    return this.all.some(({ needs }) => needs.some((need) => need.includes('result:')))
  }

  /**
   * Rewrites the steps that use all features of a rule. They are sent as simple queries if that
   * avoids the rule, and are skipped otherwise.
   */
  supportedPart(plan: Plan, reference: readonly StepRecord[], isRerun = false): SupportedPlan {
    const reasons = this.refusals.map((refusal) => {
      const needs = this.needsNow(refusal)
      return { refusal, needs, because: fillInLikelyCause(refusal.because, needs) }
    })
    const reasonFor = (all: ReadonlySet<string> = new Set()) =>
      reasons.find(({ needs }) => isWithin(needs, all))
    const [refused, simplified] = [new Map<string, number>(), new Map<string, number>()]
    const needs = needsOfSteps(plan, reference)
    const parts = plan.steps.map((step, index) => {
      const reason = reasonFor(needs[index])
      if (!reason || (!isRerun && shouldRetryRejected(reason.refusal))) return [step]
      const { because } = reason
      const simple = splitIntoSimpleQueries(step).filter((one, at) => {
        const alone = { ...plan, steps: [one] }
        return !reasonFor(needsOfSteps(alone, sliceRecordAtOutcome(reference[index], at))[0])
      })
      const form = { step, because }
      const isCostly = reason.refusal.trust === 'sure' || reason.refusal.because === HUNG
      for (const one of isCostly ? [] : simple) this.plannedForms.set(one, form)
      incrementCount(simple.length > 0 ? simplified : refused, because)
      return simple
    })
    for (const index of listDependentSteps(plan, (at) => parts[at]?.length === 0)) {
      parts[index] = []
      incrementCount(refused, SETUP_SKIPPED)
    }
    const changed = refused.size + simplified.size > 0 ? replaceStepsWithParts(plan, parts) : plan
    return {
      plan: changed,
      refused: toRefusalReasons(refused),
      simplified: toRefusalReasons(simplified),
    }
  }

  /** The step that a simple query of `supportedPart` stands for, unless that form hangs or costs the connection. */
  findPlannedForm(sent: Step | undefined): PlannedForm | undefined {
    return sent && this.plannedForms.get(sent)
  }

  /** Whether a statement with these features is known to be unsupported. */
  covers(needs: ReadonlySet<string>): boolean {
    return this.refusals.some((refusal) => isWithin(this.needsNow(refusal), needs))
  }

  /**
   * Counts the lost connections and failures of each protocol mode. Stops at a loss without a
   * reconnect, because the later steps were never sent.
   */
  countLosses(evidence: Evidence): void {
    const { plan, reference, subject, concurrent } = evidence
    if (concurrent) return
    for (const record of subject.records) {
      const { stepIndex, isReopened = false } = record
      const { delivery = 'simple' } = statementAt(plan, stepIndex) ?? {}
      // The plain basic runs next, and shows whether more than the variation fails.
      if (isVariedBasic(statementAt(plan, stepIndex))) {
        if (endsSession(record)) return
      } else if (isLost(record)) {
        const needs = needsOfStep(evidence, stepIndex)
        const isHung = record.outcomes.some(isTimeout)
        if (isHung && this.avoidUnproven(needs)) return
        if (delivery !== 'simple') this.countLost(delivery, { isReopened, isHung }, needs)
        else if (isHung) this.avoidHungKind(needs)
        if (endsSession(record)) return
      } else if (
        reference.records[stepIndex]?.outcomes.every(isSuccess) &&
        !hasWorkedAt(evidence, stepIndex) &&
        !record.modeRejection &&
        !record.outcomes.some(isNotSent) &&
        !findRejection(evidence, stepIndex)
      )
        this.countFailure(needsOfStep(evidence, stepIndex), mayBreakLaterSteps(evidence, stepIndex))
    }
  }

  /**
   * Gives up a form of delivery that keeps failing and has never worked, such as several statements
   * in one text. Unlike a clean rejection, these failures have been reported as mismatches.
   */
  private countFailure(all: ReadonlySet<string>, isWrite: boolean): void {
    const form = [...this.filterUnproven(all)].find((need) => DELIVERY_FORM.test(need))
    if (form === undefined || this.covers(all)) return
    const [, mode, how = ''] = DELIVERY_FORM.exec(form) ?? []
    const isBatch = how === ' of several'
    const times = incrementCount(this.lost, `failed ${form}`)
    // A failed batch of writes costs a whole case, and its statements lose nothing by being sent singly.
    if (times < LOSSES_PER_MODE_MAX && !(isBatch && isWrite)) return
    const what = isBatch ? 'texts with several statements' : `statements${how}`
    const because = `${what} failed in protocol mode ${mode}, and none succeeded`
    this.refusals.unshift({ needs: new Set([form]), because, times: 0, trust: 'old' })
  }

  /**
   * Disables a protocol mode that never works, or whose lost connections abort the rest of their
   * cases. A mode that has worked is disabled only for similar statements, so that a server that
   * hangs on Flush still has the rest of its extended protocol tested.
   */
  private countLost(
    delivery: Delivery,
    { isReopened, isHung }: Readonly<Record<'isReopened' | 'isHung', boolean>>,
    all?: ReadonlySet<string>,
  ): void {
    const hasWorked = this.known.has(`delivery:${delivery}`)
    const forms = listModeVariants(delivery).filter(([need]) => hasWorked && all?.has(need))
    const needs = [`delivery:${delivery}`, ...forms.map(([need]) => need)]
    if (isReopened && needs.every((need) => this.known.has(need))) return
    const times = incrementCount(this.lost, needs.join())
    // A hang costs seconds, so a variant of the mode is given up after the first one.
    if (times !== (isHung && forms.length > 0 ? 1 : LOSSES_PER_MODE_MAX)) return
    const how = forms.length > 0 ? ` with ${forms.map(([, words]) => words).join(' and ')}` : ''
    const because = `${pluralize(times, 'statement')} got no valid response in protocol mode ${delivery}${how}`
    this.refusals.unshift({ needs: new Set(needs), because, times: 0, trust: 'sure' })
  }

  /** Avoids the features of a hung statement that have never worked. Returns false if it has none. */
  private avoidUnproven(all: ReadonlySet<string>): boolean {
    const needs = this.filterUnproven(all)
    if (needs.size > 0 && !this.covers(all))
      this.refusals.unshift({ needs, because: HUNG, times: 0, trust: 'old' })
    return needs.size > 0
  }

  /** A statement whose features have all worked may hang because of its data or its context. */
  private avoidHungKind(all: ReadonlySet<string>): void {
    const needs = new Set([...all].filter((need) => need.startsWith('statement:')))
    if (needs.size === 0 || [...needs].some(isEssential)) return
    if (!this.covers(all)) this.refusals.unshift({ needs, because: HUNG, times: 0, trust: 'sure' })
  }

  /** Remembers the features that have worked. */
  recordSuccesses(evidence: Evidence): void {
    const needs = needsOfSteps(evidence.plan, evidence.reference.records)
    for (const index of evidence.subject.records.keys())
      if (hasWorkedAt(evidence, index)) for (const need of needs[index] ?? []) this.known.add(need)
  }

  /** Records the features and the error of an isolated statement that the endpoint rejects. */
  add(all: ReadonlySet<string>, message: string, sample?: Plan): void {
    if (this.covers(all)) return
    this.refusals.push({
      needs: this.filterUnproven(all),
      because: describeRefusal('%', message),
      sample,
      times: 0,
    })
  }

  private needsNow({ needs, trust }: Refusal): ReadonlySet<string> {
    return trust === 'sure' ? needs : this.filterUnproven(needs)
  }

  /** The features that have never worked. */
  filterUnproven(needs: ReadonlySet<string>): ReadonlySet<string> {
    return new Set([...needs].filter((need) => !this.known.has(need)))
  }
}

/**
 * Lists the variants of a protocol mode for which servers have separate code, each with its
 * description for reports.
 */
function listModeVariants(delivery: Delivery): readonly (readonly [need: string, words: string])[] {
  return [
    [`wire:${delivery} results`, 'binary results'],
    [`delivery:${delivery} with parameters`, 'parameters'],
    [`wire:${delivery} parameters`, 'binary parameters'],
    [`wire:${delivery} fetchRows`, 'a row limit'],
    [`wire:${delivery} messages`, 'driver-specific messages'],
    [`wire:${delivery} client`, 'node-postgres'],
    [FAILS, 'a statement that fails'],
  ]
}

function replaceStepsWithParts(plan: Plan, parts: readonly (readonly Step[])[]): Plan {
  const steps = parts.flat()
  const clients = plan.clients?.map((client) => ({
    ...client,
    at: parts.slice(0, client.at).flat().length,
  }))
  return { ...plan, steps, ...(clients && { clients }) }
}

function sliceRecordAtOutcome(record: StepRecord | undefined, at: number): readonly StepRecord[] {
  return record ? [{ ...record, outcomes: record.outcomes.slice(at, at + 1) }] : []
}

function incrementCount(counts: Map<string, number>, key: string): number {
  const times = (counts.get(key) ?? 0) + 1
  counts.set(key, times)
  return times
}

function toRefusalReasons(counts: ReadonlyMap<string, number>): RefusalReasons {
  return [...counts].map(([because, count]) => ({ because, count }))
}

/**
 * A feature may be rejected only for some arguments, so the 4th, 16th, 64th, ... matching statement
 * is still sent as planned.
 */
function shouldRetryRejected(refusal: Refusal): boolean {
  refusal.times += 1
  const { times, trust } = refusal
  return trust === undefined && times > 1 && Number.isInteger(Math.log2(times) / 2)
}

function fillInLikelyCause(because: string, needs: Iterable<string>): string {
  return because.replace('%', () => describeLikelyCause(new Set(needs)))
}

export function describeRefusal(what: string, message: string): string {
  return `the server rejects ${what}: ${firstLine(message).replaceAll('%', '')}`
}

/** Whether a statement with the features `all` needs every one of `needs`. An empty set matches no statement. */
function isWithin(needs: ReadonlySet<string>, all: ReadonlySet<string>): boolean {
  return needs.size > 0 && [...needs].every((need) => all.has(need))
}

/** Almost no case can run without these kinds of statement. */
function isEssential(need: string): boolean {
  const kind = need.replace('statement:', '')
  return isSelectOrDml(kind) || controlsTransaction(kind) || kind === 'CREATE TABLE'
}
