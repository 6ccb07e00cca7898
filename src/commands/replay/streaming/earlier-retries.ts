import { isDeepStrictEqual } from 'node:util'
import type { Evidence, StepRecord } from '../../../core/history.js'
import type { AnsweredStep } from './earlier-steps.js'

/**
 * The steps of transactions that began in an earlier window. A retry executes them again, and the
 * new results must be judged too. An entry lives only as long as its session can still retry it.
 */
export class EarlierRetries {
  private readonly steps = new WeakMap<StepRecord['outcomes'], AnsweredStep>()

  add(window: Evidence): void {
    for (const [index, step] of window.plan.steps.entries()) {
      const [reference, subject] = [window.reference.records[index], window.subject.records[index]]
      if (reference?.status === 'T' && subject)
        this.steps.set(subject.outcomes, { step, reference, subject })
    }
  }

  /** For each retry in `window`, returns the earlier steps whose results changed, with the new results. */
  listChanged(window: Evidence): readonly Evidence[] {
    const attempts = window.subject.records.flatMap(({ repeated = [] }) => repeated)
    return attempts.flatMap((attempt) => {
      const changed = [...attempt].flatMap(([first, outcomes]) => {
        const one = this.steps.get(first)
        if (!one || isDeepStrictEqual(first, outcomes)) return []
        return { ...one, subject: { ...one.subject, outcomes } }
      })
      if (changed.length === 0) return []
      const buildHistory = (side: 'reference' | 'subject') => ({
        ...window[side],
        records: changed.map((one, stepIndex) => ({ ...one[side], stepIndex })),
      })
      return {
        plan: { ...window.plan, steps: changed.map(({ step }) => step) },
        reference: buildHistory('reference'),
        subject: buildHistory('subject'),
      }
    })
  }
}
