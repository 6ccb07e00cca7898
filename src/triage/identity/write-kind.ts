import type { Plan, Step } from '../../core/plan.js'
import { listStatementKinds } from '../../sql/statement-kind.js'
import {
  collectCaseFeatures,
  listDistinctiveFeatures,
  listNonTypeFeatures,
} from './case-features.js'

/**
 * Recognizes writes that resemble the wrong write of a reduced case: the same statement kind and
 * features, in a case with the same types.
 */
export class WriteKind {
  /** The reduced case, up to and including its write. */
  readonly plan: Plan
  readonly kind: string | undefined
  private readonly features: readonly string[]
  /**
   * Taken from the whole case, because types usually appear in the table definition rather than in
   * the write.
   */
  private readonly types: readonly string[]

  /** Pass false for `needsTypes` if the case is not minimal, because its types may then be incidental. */
  constructor(plan: Plan, stepIndex: number, needsTypes: boolean) {
    const steps = plan.steps.slice(0, stepIndex + 1)
    this.plan = { ...plan, steps }
    const all = needsTypes ? listDistinctiveFeatures(collectCaseFeatures(this.plan)) : []
    this.kind = listStepStatementKinds(steps.at(-1)).at(-1)
    this.features = listNonTypeFeatures(collectCaseFeatures({ ...plan, steps: steps.slice(-1) }))
    this.types = all.filter((one) => one.startsWith('type:'))
  }

  get needs(): ReadonlySet<string> {
    return new Set([...this.features, ...this.types])
  }

  /**
   * Whether the write has distinctive features. False for a plain INSERT, which precedes nearly
   * every mismatch.
   */
  get isTelling(): boolean {
    return this.needs.size > 0
  }

  get isCommit(): boolean {
    return this.kind === 'COMMIT'
  }

  /** Returns the indices of the matching writes up to and including `stepIndex`. */
  allIn(plan: Plan, stepIndex: number): readonly number[] {
    const steps = plan.steps.slice(0, stepIndex + 1)
    const all = steps.flatMap((step, at) => (this.isLike(step, plan) ? at : []))
    if (all.length === 0) return all
    const features = collectCaseFeatures({ ...plan, steps })
    return this.types.every((one) => features.has(one)) ? all : []
  }

  leftOutOf(plan: Plan): Plan {
    const steps = plan.steps.flatMap((step): readonly Step[] => {
      if (step.kind !== 'statement' || !this.isLike(step, plan)) return [step]
      // Replace a ROLLBACK with COMMIT. Removing it would leave its transaction open for all later steps.
      const statement = { ...step.statement, sql: 'COMMIT' }
      return listStepStatementKinds(step).join() === 'ROLLBACK' ? [{ ...step, statement }] : []
    })
    return { ...plan, steps }
  }

  private isLike(step: Step, plan: Plan): boolean {
    if (!listStepStatementKinds(step).some((kind) => kind === this.kind)) return false
    const own = collectCaseFeatures({ ...plan, steps: [step] })
    return this.features.every((one) => own.has(one))
  }
}

function listStepStatementKinds(step: Step | undefined): readonly string[] {
  if (step?.kind !== 'statement') return []
  return listStatementKinds(step.statement.sql)
}
