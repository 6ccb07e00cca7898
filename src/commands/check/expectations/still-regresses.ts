import type { Evidence } from '../../../core/history.js'
import { getAnomalyName } from '../../../core/mismatch-code.js'
import { statementAt } from '../../../core/plan.js'
import type { Profile } from '../../../core/profile.js'
import type { Mismatch } from '../../../core/verdict.js'
import { isUnanswered } from '../../../execute/both-sides/unanswered.js'
import type { MismatchPredicate } from '../../../triage/confirm/focus-oracle.js'
import { findLossExtent } from '../../../triage/key/culprit.js'
import { buildDifferenceKey } from '../../../triage/key/key.js'
import { buildMessageTemplate } from '../../../triage/key/message-template.js'

/** The expected failures that a job has seen. They tell a regression from the server's old bugs. */
export class OldBugs {
  private readonly symptoms = new Set<string>()

  constructor(private readonly profile: Profile) {}

  add(mismatch: Mismatch, evidence: Evidence): void {
    for (const symptom of this.listSymptoms(mismatch, evidence)) this.symptoms.add(symptom)
  }

  /**
   * Returns the predicate by which triage recognizes a regression in a smaller case. The symptom and
   * the statement kind must be the same. If an old bug has those too, the statement and both of its
   * results must also be unchanged.
   */
  createStillRegresses(original: Mismatch, within: Evidence): MismatchPredicate {
    const wanted = this.listSymptoms(original, within)
    const exact = describeExactly(original, within)
    const request = describeFailedRequest(original, within)
    return (mismatch, evidence) => {
      if (getAnomalyName(mismatch) !== getAnomalyName(original)) return false
      if (evidence.concurrent) return true
      if (describeFailedRequest(mismatch, evidence) !== request) return false
      const symptoms = this.listSymptoms(mismatch, evidence)
      if (!symptoms.every((one) => wanted.includes(one))) return false
      return (
        !symptoms.some((one) => this.symptoms.has(one)) ||
        describeExactly(mismatch, evidence) === exact
      )
    }
  }

  /** One symptom for each kind of statement in the step's text. */
  private listSymptoms(mismatch: Mismatch, evidence: Evidence): string[] {
    const { facts = {}, stepIndex = -1 } = mismatch
    const { pattern, verbs } = buildDifferenceKey('', mismatch, {
      evidence,
      types: this.profile.types,
    })
    const last = evidence.subject.records[stepIndex]?.outcomes.at(-1)
    const error = last?.kind === 'error' && [
      last.sqlstate,
      buildMessageTemplate(last.message, evidence.plan).slice(0, MESSAGE_START),
    ]
    const parts = [
      getAnomalyName(mismatch),
      pattern,
      facts.type,
      facts.cell?.expected,
      facts.nodes && facts.name,
      error,
    ]
    const [first = '', ...others] = verbs
    return [first, ...others].map((kind) => JSON.stringify([kind, ...parts]))
  }
}

/** A missing or broken response says little about its cause, so a request of another form may meet another bug. */
function describeFailedRequest(mismatch: Mismatch, evidence: Evidence): string | undefined {
  if (!isUnanswered(mismatch) && mismatch.mismatch !== 'protocol') return undefined
  const { delivery, params = [] } = statementAt(evidence.plan, mismatch.stepIndex) ?? {}
  const isDown = findLossExtent(mismatch, evidence) === 'server'
  return JSON.stringify([delivery === 'simple', params.length > 0, isDown])
}

/** The rest of an error message often quotes the statement, which reduction changes. */
const MESSAGE_START = 24

function describeExactly({ stepIndex, facts = {}, subject }: Mismatch, { plan }: Evidence): string {
  return JSON.stringify([
    statementAt(plan, stepIndex),
    facts.cell,
    facts.expected,
    facts.actual,
    facts.nodes && subject,
  ])
}
