import { copyString } from '../../../core/files/copy-string.js'
import type { Evidence, History, StepRecord } from '../../../core/history.js'
import type { Step } from '../../../core/plan.js'
import { isRead } from '../../../sql/statement-kind.js'

/**
 * Limits on the history that a long replay keeps: the number of steps, and their total length in
 * characters.
 */
const STEPS_MAX = 2_000
const LENGTH_MAX = 64 * 1024 * 1024

export interface AnsweredStep {
  readonly step: Step
  readonly reference: StepRecord
  readonly subject: StepRecord
}

/**
 * The state-changing steps of earlier windows. Prepending them makes a window look like the end of
 * an ordinary case, so that oracles can see earlier differences.
 */
export class EarlierSteps {
  private kept: readonly AnsweredStep[] = []
  isCut = false

  /** Adds the steps of a window, and records the source line of each in `lines`. */
  add({ plan, reference, subject }: Evidence, lines: WeakMap<Step, number>): void {
    const added = plan.steps.flatMap((step, index) => {
      const [left, right] = [reference.records[index], subject.records[index]]
      const isChange = step.kind !== 'statement' || !isRead(step.statement.sql)
      if (!left || !right || !isChange) return []
      const kept = copyStepStrings(step)
      lines.set(kept, lines.get(step) ?? 0)
      return [{ step: kept, reference: left, subject: right }]
    })
    this.kept = [...this.kept, ...added]
    const length = this.kept.reduce((sum, { step }) => sum + measureStepTextLength(step), 0)
    if (this.kept.length > STEPS_MAX || length > LENGTH_MAX) this.forgetOldest()
  }

  before(window: Evidence): { readonly evidence: Evidence; readonly added: number } {
    const added = this.kept.length
    const historyOf = (side: 'reference' | 'subject'): History => {
      const records = [...this.kept.map((one) => one[side]), ...window[side].records]
      return { ...window[side], records: records.map((one, stepIndex) => ({ ...one, stepIndex })) }
    }
    const steps = [...this.kept.map(({ step }) => step), ...window.plan.steps]
    const plan = { ...window.plan, steps }
    return {
      evidence: { plan, reference: historyOf('reference'), subject: historyOf('subject') },
      added,
    }
  }

  reconnect(session: string): void {
    const isOutside = ({ step, reference, subject }: AnsweredStep) =>
      step.session === session && [reference, subject].every(hasEnded)
    const last = this.kept.findLastIndex(isOutside)
    this.kept = this.kept.filter(({ step }, at) => step.session !== session || at <= last)
  }

  /**
   * Drops old steps. Definitions are kept as long as possible, because no statement can run without
   * its table.
   */
  private forgetOldest(): void {
    const isDefinition = ({ step }: AnsweredStep) =>
      step.kind === 'statement' && /^\s*(?:create|alter|attach|use|set)\b/i.test(step.statement.sql)
    const half = STEPS_MAX / 2
    const definitions = this.kept.filter(isDefinition).slice(-half)
    const others = this.kept.filter((one) => !isDefinition(one))
    const stay = new Set([...definitions, ...others.slice(-Math.min(half, others.length / 2))])
    this.kept = this.kept.filter((one) => stay.has(one))
    this.isCut = true
  }
}

function hasEnded({ outcomes, status }: StepRecord): boolean {
  return status === 'I' && outcomes.every(({ kind }) => kind !== 'unknown' && kind !== 'violation')
}

export function measureStepTextLength(step: Step): number {
  if (step.kind !== 'statement') return 0
  const { sql, copyData } = step.statement
  const data = copyData && ('text' in copyData ? copyData.text : copyData.hex)
  return sql.length + (data?.length ?? 0)
}

/** Copies a step's strings, because a substring would keep its whole parent string in memory. */
function copyStepStrings(step: Step): Step {
  if (step.kind !== 'statement') return step
  const { statement } = step
  const { sql, copyData } = statement
  const data = copyData && 'text' in copyData ? { text: copyString(copyData.text) } : copyData
  const keptStatement = { ...statement, sql: copyString(sql), ...(data && { copyData: data }) }
  return { ...step, statement: keptStatement }
}
