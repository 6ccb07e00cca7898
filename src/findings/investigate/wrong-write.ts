import { isOfRows } from '../../model/gravity.js'
import type { Plan, Step } from '../../model/plan.js'
import { skeleton } from '../../sql/skeleton.js'
import { splitStatements } from '../../sql/split.js'
import { isRead, statementKind } from '../../sql/statement-kind.js'
import { mismatchOf, type Sides, tryPlan } from '../../trial/trial.js'
import { featuresOfCase, tellingIn, withoutTypes } from '../identity/case-features.js'
import type { MismatchTrial } from './candidates.js'
import type { Finding } from './finding.js'
import type { Investigation } from './investigate.js'

/** Whether the subject has other data than the reference where a mismatch shows. */
export function hasWrongData(
  found: MismatchTrial,
  sides: Sides,
  investigation: Investigation,
): Promise<boolean> {
  return differAfter(found.trial.evidence.plan, countOf(found), { sides, investigation })
}

/** How many steps are run again. The step of the mismatch is included only for wrong rows; otherwise it may hang or crash the server. */
function countOf({ trial, mismatch: { mismatch, stepIndex } }: MismatchTrial): number {
  if (stepIndex === undefined) return trial.evidence.plan.steps.length
  return isOfRows(mismatch) ? stepIndex + 1 : stepIndex
}

/**
 * The index of the step after which the subject first has other data than the reference. Undefined where the data are equal up to
 * the mismatch, so that its answer is wrong by itself, and where the search takes longer than a reduction may.
 */
export async function wrongWriteIn(
  found: MismatchTrial,
  sides: Sides,
  investigation: Investigation,
): Promise<number | undefined> {
  const { plan, concurrent } = found.trial.evidence
  const { nowMs, reduceBudgetMs, signal } = investigation
  const deadlineMs = nowMs() + reduceBudgetMs
  if (concurrent || !(await hasWrongData(found, sides, investigation))) return undefined
  let [equal, different] = [0, countOf(found)]
  while (different - equal > 1) {
    if (signal.aborted || nowMs() > deadlineMs) return undefined
    const middle = Math.floor((equal + different) / 2)
    if (await differAfter(plan, middle, { sides, investigation })) different = middle
    else equal = middle
  }
  return equal
}

async function differAfter(
  plan: Plan,
  count: number,
  { sides, investigation }: { readonly sides: Sides; readonly investigation: Investigation },
): Promise<boolean> {
  const ofState = investigation.oracles.filter(({ readsState }) => readsState === true)
  if (ofState.length === 0) return false
  const beginning = { ...plan, steps: plan.steps.slice(0, count), features: [] }
  return mismatchOf(await tryPlan(beginning, sides, ofState, investigation.settings)) !== undefined
}

/** A plan without the steps of the same shape as this one, so that nothing in it follows from their fault. */
export function withoutShapeOf(plan: Plan, stepIndex: number): Plan {
  const shape = shapeOf(plan.steps[stepIndex])
  return without(plan, (step) => shape !== undefined && shapeOf(step) === shape)
}

/** A cause that leaves wrong data, which later statements only show. */
export class WrongWrite {
  private readonly kind: string | undefined
  /** The features of the write itself, without types. */
  private readonly features: readonly string[]
  /** The types that the smallest case needs, which are often those of a table. */
  private readonly types: readonly string[]

  /** `stepIndex` is the write in the smallest case of the finding. */
  constructor(
    readonly cause: string,
    { case: { plan }, reduction }: Finding,
    stepIndex: number,
  ) {
    const upTo = plan.steps.slice(0, stepIndex + 1)
    const all = reduction?.minimal ? tellingIn(featuresOfCase({ ...plan, steps: upTo })) : []
    this.kind = kindOfWrite(upTo.at(-1))
    this.features = withoutTypes(featuresOfCase({ ...plan, steps: upTo.slice(-1) }))
    this.types = all.filter((one) => one.startsWith('type:'))
  }

  /** Whether such a write is among the steps up to a mismatch. */
  isBefore({ trial, mismatch: { stepIndex = Infinity } }: MismatchTrial): boolean {
    const { plan } = trial.evidence
    const steps = plan.steps.slice(0, stepIndex + 1)
    if (!steps.some((step) => this.isLike(step, plan))) return false
    const features = featuresOfCase({ ...plan, steps })
    return this.types.every((one) => features.has(one))
  }

  leftOutOf(plan: Plan): Plan {
    return without(plan, (step) => this.isLike(step, plan))
  }

  private isLike(step: Step, plan: Plan): boolean {
    const texts = step.kind === 'statement' ? splitStatements(step.statement.sql) : []
    if (!texts.some(({ text }) => statementKind(text) === this.kind)) return false
    const own = featuresOfCase({ ...plan, steps: [step] })
    return this.features.every((one) => own.has(one))
  }
}

/** Undefined for a read, and for a CREATE: a server may describe every table in its own way, which says nothing of its rows. */
function kindOfWrite(step: Step | undefined): string | undefined {
  if (step?.kind !== 'statement' || isRead(step.statement.sql)) return undefined
  const kind = statementKind(step.statement.sql)
  return kind.startsWith('CREATE') ? undefined : kind
}

function without(plan: Plan, isWrong: (step: Step) => boolean): Plan {
  const steps = plan.steps.flatMap((step): readonly Step[] => {
    if (step.kind !== 'statement' || !isWrong(step)) return [step]
    // Left out alone, a ROLLBACK would leave its transaction open for everything after it.
    const statement = { ...step.statement, sql: 'COMMIT' }
    return shapeOf(step) === 'ROLLBACK' ? [{ ...step, statement }] : []
  })
  return { ...plan, steps }
}

function shapeOf(step: Step | undefined): string | undefined {
  if (step?.kind !== 'statement') return undefined
  const { sql } = step.statement
  return statementKind(sql) === 'ROLLBACK' ? 'ROLLBACK' : skeleton(sql)
}
