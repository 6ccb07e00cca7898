import type { Plan, Step } from '../../model/plan.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { featuresOfCase, tellingIn, withoutTypes } from './case-features.js'

/** Recognises writes like the wrong one of a smallest case: the same kind of statement, with its features, in a case with its types. */
export class WriteKind {
  /** The smallest case up to its write. */
  readonly plan: Plan
  readonly kind: string | undefined
  private readonly features: readonly string[]
  /** These are often those of a table, and not in the write itself. */
  private readonly types: readonly string[]

  /** Leave `needsTypes` off where the case is not minimal: then its types may not matter. */
  constructor(plan: Plan, stepIndex: number, needsTypes: boolean) {
    const steps = plan.steps.slice(0, stepIndex + 1)
    this.plan = { ...plan, steps }
    const all = needsTypes ? tellingIn(featuresOfCase(this.plan)) : []
    this.kind = kindsOf(steps.at(-1)).at(-1)
    this.features = withoutTypes(featuresOfCase({ ...plan, steps: steps.slice(-1) }))
    this.types = all.filter((one) => one.startsWith('type:'))
  }

  get needs(): ReadonlySet<string> {
    return new Set([...this.features, ...this.types])
  }

  /** False for a plain INSERT, after which nearly every mismatch comes. */
  get isTelling(): boolean {
    return this.needs.size > 0
  }

  get isCommit(): boolean {
    return this.kind === 'COMMIT'
  }

  /** The indices of such writes among the steps up to this one. */
  allIn(plan: Plan, stepIndex: number): readonly number[] {
    const steps = plan.steps.slice(0, stepIndex + 1)
    const all = steps.flatMap((step, at) => (this.isLike(step, plan) ? at : []))
    if (all.length === 0) return all
    const features = featuresOfCase({ ...plan, steps })
    return this.types.every((one) => features.has(one)) ? all : []
  }

  leftOutOf(plan: Plan): Plan {
    const steps = plan.steps.flatMap((step): readonly Step[] => {
      if (step.kind !== 'statement' || !this.isLike(step, plan)) return [step]
      // Left out alone, a ROLLBACK would leave its transaction open for everything after it.
      const statement = { ...step.statement, sql: 'COMMIT' }
      return kindsOf(step).join() === 'ROLLBACK' ? [{ ...step, statement }] : []
    })
    return { ...plan, steps }
  }

  private isLike(step: Step, plan: Plan): boolean {
    if (!kindsOf(step).some((kind) => kind === this.kind)) return false
    const own = featuresOfCase({ ...plan, steps: [step] })
    return this.features.every((one) => own.has(one))
  }
}

function kindsOf(step: Step | undefined): readonly string[] {
  if (step?.kind !== 'statement') return []
  return splitStatements(step.statement.sql).map(({ text }) => statementKind(text))
}
