import { hasSameEnds } from '../../compare/answers/ends.js'
import type { Evidence } from '../../core/history.js'
import { NODE_ORACLE, type Oracle, STATE_ORACLE } from '../../core/verdict.js'
import type { Reading } from '../earlier-states.js'
import { listPlacedMismatches, type Trial } from './ledger.js'

/** What an execution on the subject had read when it was cut off. */
export interface CutReadings {
  readonly subject: readonly Reading[]
  readonly reference: readonly Reading[]
  /** The steps that the reference has run as the subject did. */
  readonly answered: Evidence
  /** Builds the evidence of the first `length` steps. */
  readonly toEvidence: (length: number) => Evidence
}

/**
 * Judges each reading as the final state of the steps before it, and returns those with a mismatch. The nodes are
 * always compared. The reference is compared up to the first step that ended differently, which is judged itself.
 */
export function judgeCutReadings(
  { subject, reference, answered, toEvidence }: CutReadings,
  oracles: readonly Oracle[],
  judge: (evidence: Evidence, oracles: readonly Oracle[]) => Trial,
): readonly Trial[] {
  const { steps } = answered.plan
  const wrongAt = steps.findIndex((_, at) => !hasSameEnds(answered, at))
  const lastPoint = wrongAt < 0 ? steps.length : wrongAt
  return subject.flatMap(({ point, states, tables }) => {
    const expected = reference.find(
      (one) => one.point === point && point <= lastPoint && String(one.tables) === String(tables),
    )
    const before = toEvidence(point)
    const trial = judge(
      {
        ...before,
        reference: { ...before.reference, state: expected?.states ?? [] },
        subject: { ...before.subject, state: states },
      },
      oracles.filter(({ name }) => name === NODE_ORACLE || (name === STATE_ORACLE && expected)),
    )
    return listPlacedMismatches(trial).length > 0 ? [trial] : []
  })
}
