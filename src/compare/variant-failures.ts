import {
  type Evidence,
  findTransactionSteps,
  type History,
  isUsableReference,
  type StepRecord,
} from '../core/history.js'
import { isSuccess } from '../core/outcome.js'
import type { Profile } from '../core/profile.js'
import { getObjectName } from '../core/state.js'
import { AffectedObjects } from './affected-objects.js'
import { isSameErrorClass } from './error-class.js'

/**
 * A rerun of the reference, especially with other settings, may fail a statement that both sides executed, or the reverse.
 * That does not show that the SQL is nondeterministic, and from then on the rerun works on different data.
 * Returns its history with the reference's own results in place of the affected ones. An optimizer may skip an expression that fails,
 * so a step is kept if the subject ends it in the same way as the rerun.
 */
export function discountVariantFailures(
  variant: History,
  evidence: Evidence,
  profile: Profile,
): History {
  const { plan, reference, subject } = evidence
  const affected = new AffectedObjects(plan, profile)
  const discounted = new Set<number>()
  const addWrites = (at: number): void => {
    for (const run of [reference, variant])
      affected.add({ plan, reference: run, subject: run }, at, at)
  }
  for (const at of variant.records.keys()) {
    const [expected, own, actual] = [reference, variant, subject].map(({ records }) => records[at])
    const follows = affected.isEverything || affected.causeOf(at) !== undefined
    const isAsExpected = endsAlike(own, expected)
    const departs = !isAsExpected && !endsAlike(own, actual)
    if (!follows && !(departs && expected && isUsableReference(expected))) continue
    discounted.add(at)
    const transaction = isAsExpected ? [] : findTransactionSteps(reference, at)
    for (const step of transaction) if (step > at) discounted.add(step)
    // The failure may undo every write between BEGIN and COMMIT.
    const inside = transaction.slice(1).filter((step) => reference.records[step]?.status !== 'I')
    for (const step of transaction.length > 0 ? inside : [at]) addWrites(step)
  }
  return {
    ...variant,
    records: variant.records.map((own, at) => (discounted.has(at) && reference.records[at]) || own),
    state: restoreAffectedObjects(variant, reference, affected),
  }
}

/** Whether both steps succeed, or fail with the same class. An internal error, a crash or a timeout is like nothing else. */
function endsAlike(one: StepRecord | undefined, other: StepRecord | undefined): boolean {
  if (!one || !other || !isUsableReference(one) || !isUsableReference(other)) return false
  const [left, right] = [one.outcomes.at(-1), other.outcomes.at(-1)]
  if (left?.kind !== 'error' || right?.kind !== 'error') return isSuccess(left) === isSuccess(right)
  return left.errorClass === right.errorClass || isSameErrorClass(left, right) === true
}

function restoreAffectedObjects(
  variant: History,
  reference: History,
  affected: AffectedObjects,
): History['state'] {
  if (affected.isEverything) return reference.state
  const [[own], [expected]] = [variant.state, reference.state]
  if (own?.kind !== 'state' || expected?.kind !== 'state') return variant.state
  const isAffected = (key: string): boolean => affected.has(getObjectName(key))
  const objects = new Map([
    ...[...own.objects].filter(([key]) => !isAffected(key)),
    ...[...expected.objects].filter(([key]) => isAffected(key)),
  ])
  return [{ ...own, objects }]
}
