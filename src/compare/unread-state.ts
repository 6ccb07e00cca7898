import type { Gap } from '../core/gap.js'
import { type Evidence, type History, isUnfinished } from '../core/history.js'
import { isDiskFull, isInternalError, type Outcome } from '../core/outcome.js'
import type { NodeState, StateUnavailable } from '../core/state.js'
import { listPossibleErrorClasses } from '../sql/sqlstate-classes.js'

/** The readings of a history that may have failed: the final one, and those within the case that did. */
export function listReadings({
  state,
  tableReads = [],
}: History): readonly (readonly NodeState[])[] {
  return [state, ...tableReads.flatMap(({ failed }) => (failed ? [failed] : []))]
}

export function findUnreadNode(states: readonly NodeState[]): StateUnavailable | undefined {
  return states.filter((one) => one.kind === 'unavailable').find(({ replica }) => !replica)
}

/** Finds an internal error that keeps only the subject from reading its state. One in a step has been reported already. */
export function findInternalReadError({ reference, subject }: Evidence): Outcome | undefined {
  if (listReadings(reference).some(([first]) => first?.kind === 'unavailable')) return undefined
  if (subject.records.some(({ outcomes }) => outcomes.some(isInternalError))) return undefined
  return listReadings(subject)
    .map(([first]) => (first?.kind === 'unavailable' ? first.outcome : undefined))
    .find(isInternalError)
}

export function hasInjectedFault({ faults, subject }: Evidence): boolean {
  return faults !== undefined || subject.faults !== undefined
}

const LACKS_FEATURE: readonly string[] = ['parser', 'binder', 'not-implemented', 'permission']

/** Classifies a failed reading. A server that cannot read its own tables has no excuse. */
export function explainUnreadState(
  states: readonly NodeState[],
  side: History,
  evidence: Evidence,
): Pick<Gap, 'reason' | 'because'> {
  const { node, reason, outcome } = findUnreadNode(states) ?? {}
  const because = `${node}: ${reason}`
  if (side === evidence.reference) return { reason: 'reference-failed', because }
  if (hasInjectedFault(evidence)) return { reason: 'permitted-rejection', because }
  // A lost connection or a hang is reported by itself.
  const isLost = outcome?.kind === 'unknown' && outcome.isSent !== false
  if (isLost || isDiskFull(outcome) || side.records.some(isUnfinished))
    return { reason: 'masked', because }
  const isUnsupported =
    outcome?.kind === 'error' &&
    (listPossibleErrorClasses(outcome).some((one) => LACKS_FEATURE.includes(one)) ||
      /\bfunction\b.{0,1000}\bnot exist/i.test(outcome.message))
  return { reason: isUnsupported ? 'unsupported' : 'unchecked', because }
}
