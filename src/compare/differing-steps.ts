import type { Evidence } from '../core/history.js'
import type { Profile } from '../core/profile.js'
import { compareOutcomes } from './compare-outcomes.js'
import { comparisonAt } from './unrepeated.js'

/**
 * Lists the steps whose results differ, including those that may only be a consequence of an
 * earlier difference.
 */
export function findDifferingSteps(evidence: Evidence, profile: Profile): readonly number[] {
  const { plan, reference, subject } = evidence
  return [...plan.steps.keys()].filter((stepIndex) => {
    const [left, right] = [reference.records[stepIndex], subject.records[stepIndex]]
    const answers = Math.max(left?.outcomes.length ?? 0, right?.outcomes.length ?? 0)
    return Array.from({ length: answers }).some((_, answer) => {
      const comparison = comparisonAt(evidence, { stepIndex, answer, answers }, profile)
      const rules = { comparison, profile }
      const compared = compareOutcomes(left?.outcomes[answer], right?.outcomes[answer], rules)
      return compared.kind === 'different'
    })
  })
}
