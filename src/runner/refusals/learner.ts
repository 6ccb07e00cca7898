import { findCatalogRejection } from '../../core/catalog-query.js'
import { asPlanned, type Evidence } from '../../core/history.js'
import { isSuccess } from '../../core/outcome.js'
import { mapStatements, type Plan, type Step, statementAt } from '../../core/plan.js'
import { isVariedBasic } from '../../generate/variations/variation.js'
import type { Grammar } from '../../sql/peg/grammar.js'
import { isolateFeature } from './isolate-feature.js'
import { describeRefusal, type Refusals } from './refusals.js'
import { findRejection, isLost, isRefusedAt, mayBreakLaterSteps } from './rejection.js'
import { needsOfStep } from './statement-needs.js'

/** Probes per case. Once they are spent, rejected statements are skipped without learning from them. */
const PROBES_MAX = 48

export interface LearnerContext {
  readonly refusals: Refusals
  readonly grammar?: () => Promise<Grammar | undefined>
  readonly execute: (plan: Plan) => Promise<Evidence>
}

/** A step that the subject does not support. */
export interface UnsupportedStep {
  readonly stepIndex: number
  /** Set if no learned rule covers the step. It is then skipped in this case only, for this reason. */
  readonly skipReason?: string
}

/** Learns from the rejected statements of one case by running small probes. */
export class Learner {
  private probesLeft = PROBES_MAX

  constructor(private readonly context: LearnerContext) {}

  /** Returns the steps that must change before the case can be judged. Other errors are mismatches. */
  async learn(evidence: Evidence): Promise<readonly UnsupportedStep[]> {
    if (evidence.concurrent) return []
    this.context.refusals.recordSuccesses(evidence)
    const unsupported: UnsupportedStep[] = []
    let hasDiverged = false
    for (const [stepIndex, record] of evidence.subject.records.entries()) {
      if (!isRefusedAt(evidence, stepIndex) || record.isReopened) continue
      if (isLost(record)) break
      // The features of a catalog query's stand-in say nothing about the query.
      if (findCatalogRejection(evidence, stepIndex)) continue
      const step = await this.explain(evidence, stepIndex, hasDiverged)
      if (step) unsupported.push(step)
      hasDiverged ||= mayBreakLaterSteps(evidence, stepIndex)
    }
    return unsupported
  }

  private async explain(
    evidence: Evidence,
    stepIndex: number,
    hasDiverged: boolean,
  ): Promise<UnsupportedStep | undefined> {
    const { refusals } = this.context
    const error = findRejection(evidence, stepIndex)
    if (!error) return undefined
    const needs = needsOfStep(evidence, stepIndex)
    const grammar = await this.context.grammar?.()
    if (refusals.covers(needs)) return { stepIndex }
    // What only a variation lacks must not rule out the plain basic, which runs next.
    if (isVariedBasic(statementAt(evidence.plan, stepIndex)))
      return (await this.isRejectedAgain(evidence.plan, stepIndex))
        ? { stepIndex, skipReason: describeRefusal('a statement', error.message) }
        : undefined
    if (grammar && (await this.learnTypes(evidence.plan, stepIndex, grammar))) return { stepIndex }
    if (refusals.filterUnproven(needs).size === 0) return undefined
    const isolated = await isolateFeature(evidence, stepIndex, {
      grammar,
      probe: (plan) => this.probe(plan),
      filterUnproven: (features) => refusals.filterUnproven(features),
    })
    // After the sides have diverged, an error that does not reproduce may only be a consequence.
    if (!isolated && (hasDiverged || !(await this.isRejectedAgain(evidence.plan, stepIndex))))
      return undefined
    if (refusals.filterUnproven(isolated?.needs ?? needs).size === 0) return undefined
    if (isolated) refusals.add(isolated.needs, isolated.message, isolated.plan)
    if (refusals.covers(needs)) return { stepIndex }
    return { stepIndex, skipReason: describeRefusal('a statement', error.message) }
  }

  /** One rejection is a mismatch, unless no probe is left to ask for a second. */
  private async isRejectedAgain(plan: Plan, stepIndex: number): Promise<boolean> {
    const again = await this.probe({ ...plan, steps: plan.steps.slice(0, stepIndex + 1) })
    return !again || findRejection(again, stepIndex) !== undefined
  }

  /** Returns whether the step uses a column whose type the subject cannot store. */
  private async learnTypes(plan: Plan, stepIndex: number, grammar: Grammar): Promise<boolean> {
    const { stored } = this.context.refusals
    await stored.learn({ plan, stepIndex, grammar }, async (table) => {
      const result = await this.probe(table)
      if (!result) return undefined
      if (table.steps.some((_, index) => findRejection(result, index))) return true
      return result.subject.records.every(({ outcomes }) => outcomes.every(isSuccess))
        ? false
        : undefined
    })
    if (stored.all.length === 0) return false
    return !stored.supportedPart(plan, grammar).plan.steps.includes(plan.steps[stepIndex] as Step)
  }

  private async probe(plan: Plan): Promise<Evidence | undefined> {
    if (this.probesLeft === 0) return undefined
    this.probesLeft -= 1
    // No feature stands for a spelling. If only that is rejected, the error is a mismatch.
    const plain = mapStatements(plan, ({ spelling, ...one }) => one.varied && spelling && one)
    const { subject, ...rest } = await this.context.execute(plain)
    // A rejected mode may have an effect in the case, such as aborting its transaction, and none here.
    const evidence = { ...rest, subject: { ...subject, records: subject.records.map(asPlanned) } }
    this.context.refusals.recordSuccesses(evidence)
    const outcomes = evidence.subject.records.flatMap((record) => record.outcomes)
    // Each further probe might wait for the timeout again.
    if (outcomes.some((one) => one.kind === 'unknown' && one.reason === 'timeout'))
      this.probesLeft = 0
    return evidence
  }
}
