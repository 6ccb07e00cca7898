import { ownCopy } from '../../files/own-copy.js'
import type { Evidence, History, StepRecord } from '../../model/history.js'
import type { Plan, Step } from '../../model/plan.js'
import { isRead } from '../../sql/statement-kind.js'

/** The most steps that are kept of a long replay, and the most characters of their texts. */
const STEPS_MAX = 2_000
const LENGTH_MAX = 64 * 1024 * 1024

interface AnsweredStep {
  readonly step: Step
  readonly reference: StepRecord
  readonly subject: StepRecord
}

/** With them a window is the end of an ordinary case: its oracles know what differed before. */
export class EarlierSteps {
  private kept: readonly AnsweredStep[] = []
  isCut = false

  /** Adds the steps of a window. `lines` gets the line of each. */
  add({ plan, reference, subject }: Evidence, lines: WeakMap<Step, number>): void {
    const added = plan.steps.flatMap((step, index) => {
      const [left, right] = [reference.records[index], subject.records[index]]
      const isChange = step.kind !== 'statement' || !isRead(step.statement.sql)
      if (!left || !right || !isChange) return []
      const kept = withOwnText(step)
      lines.set(kept, lines.get(step) ?? 0)
      return [{ step: kept, reference: left, subject: right }]
    })
    this.kept = [...this.kept, ...added]
    const length = this.kept.reduce((sum, { step }) => sum + lengthOf(step), 0)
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

  /** Without its table no statement can run, so what defines something stays as long as there is room for it. */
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

export function lengthOf(step: Step): number {
  if (step.kind !== 'statement') return 0
  const { sql, copyData } = step.statement
  const data = copyData && ('text' in copyData ? copyData.text : copyData.hex)
  return sql.length + (data?.length ?? 0)
}

/** A part of a text keeps the whole of it in memory. */
function withOwnText(step: Step): Step {
  if (step.kind !== 'statement') return step
  const { statement } = step
  const { sql, copyData } = statement
  const data = copyData && 'text' in copyData ? { text: ownCopy(copyData.text) } : copyData
  const keptStatement = { ...statement, sql: ownCopy(sql), ...(data && { copyData: data }) }
  return { ...step, statement: keptStatement }
}

export function evidenceOf({ plan, reference, subject }: Evidence, part: Plan): Evidence {
  const steps = new Set(part.steps)
  const indexes = [...plan.steps.keys()].filter((at) => steps.has(plan.steps[at] as Step))
  const only = (history: History): History => {
    const records = indexes.map((from) => history.records[from] as StepRecord)
    return { ...history, records: records.map((one, stepIndex) => ({ ...one, stepIndex })) }
  }
  return { plan: part, reference: only(reference), subject: only(subject) }
}
