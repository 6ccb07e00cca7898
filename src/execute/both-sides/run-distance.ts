import { compareOutcomes } from '../../compare/compare-outcomes.js'
import { determinedBy } from '../../compare/determined/determine.js'
import { findDifferingCells } from '../../compare/rows/differing-cells.js'
import { findRows, listComparableStates, subtractRows } from '../../compare/state-mismatch.js'
import type { Evidence, History } from '../../core/history.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import type { Statement } from '../../core/statement.js'
import { listDifferingObjects } from '../../values/compare/states.js'

/** The distance between the two sides at each step, and then in the end state. */
export type Distances = readonly number[]

/** The first step at which the subject is closer to one of two reference runs, or -1. */
export function findDecidingStep(one: Distances, other: Distances): number {
  return one.findIndex((distance, at) => distance !== other[at])
}

export function isCloser(one: Distances, other: Distances): boolean {
  const at = findDecidingStep(one, other)
  return (one[at] ?? 0) < (other[at] ?? 0)
}

/** Whether both sides have the same data from this step on. */
export function hasSameData(distances: Distances, fromStep: number): boolean {
  return distances.slice(fromStep).every((distance) => distance <= DISTANCE.reporting)
}

/**
 * How far a result is from the expected one. It is graded because an endpoint that reports every
 * column as text differs from both runs in every read.
 */
const DISTANCE = { none: 0, reporting: 1, values: 2, rows: 3 }

export function measureDistances(
  { plan, reference, subject }: Evidence,
  profile: Profile,
): Distances {
  const steps = plan.steps.map((step, at) => {
    const [left, right] = [reference.records[at]?.outcomes, subject.records[at]?.outcomes]
    if (step.kind !== 'statement' || !left || !right) return DISTANCE.none
    if (left.length !== right.length) return DISTANCE.rows
    const all = left.map((one, index) =>
      measureOutcomeDistance(step.statement, one, right[index], profile),
    )
    return all.reduce((most, one) => Math.max(most, one), DISTANCE.none)
  })
  return [...steps, DISTANCE.rows * countStateDifferences(reference, subject)]
}

function measureOutcomeDistance(
  sent: Statement,
  right: Outcome,
  actual: Outcome | undefined,
  profile: Profile,
) {
  const comparison = determinedBy(sent, right, profile.unstable)
  const compared = compareOutcomes(right, actual, { comparison, profile })
  if (compared.kind !== 'different') return DISTANCE.none
  if (!actual || isSuccess(right) !== isSuccess(actual)) return DISTANCE.rows
  if (right.kind !== 'rows' || actual.kind !== 'rows') return DISTANCE.reporting
  if (right.rows.length !== actual.rows.length) return DISTANCE.rows
  return findDifferingCells(right, actual, profile.types).length > 0
    ? DISTANCE.values
    : DISTANCE.reporting
}

/** Counts objects and rows, so that a wrong row does not hide which of several writes were applied. */
function countStateDifferences(one: History, other: History): number {
  const states = listComparableStates(one, other)
  return listDifferingObjects(states).reduce((count, key) => {
    const [left, right] = states.map((state) => findRows(key, state))
    const rows = left && right ? [...subtractRows(left, right), ...subtractRows(right, left)] : []
    return count + 1 + rows.length
  }, 0)
}
