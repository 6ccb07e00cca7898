import type { Evidence, History, StepRecord } from '../core/history.js'
import type { Plan, Step } from '../core/plan.js'

export function restrictEvidence({ plan, reference, subject }: Evidence, part: Plan): Evidence {
  const steps = new Set(part.steps)
  const indexes = [...plan.steps.keys()].filter((at) => steps.has(plan.steps[at] as Step))
  const only = (history: History): History => {
    const records = indexes.map((from) => history.records[from] as StepRecord)
    return { ...history, records: records.map((one, stepIndex) => ({ ...one, stepIndex })) }
  }
  return { plan: part, reference: only(reference), subject: only(subject) }
}
