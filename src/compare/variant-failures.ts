import {
  type Evidence,
  findTransactionSteps,
  type History,
  isUsableReference,
  type StepRecord,
} from '../core/history.js'
import { isSuccess } from '../core/outcome.js'
import type { Profile } from '../core/profile.js'
import { AffectedObjects } from './affected-objects.js'

/**
 * A reference with other settings may fail a statement that both sides executed, or the reverse.
 * From then on it works on different data, so its results do not show that the SQL is
 * nondeterministic. Returns its history with the reference's own results in place of the affected ones.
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
    const [expected, own, actual] = [reference, variant, subject].map(({ records }) =>
      classifyEnding(records[at]),
    )
    const follows = affected.isEverything || affected.causeOf(at) !== undefined
    const departs = own !== expected && own !== actual && expected !== 'broken'
    if (!follows && !departs) continue
    // An optimizer may skip an expression that fails, so an ordinary error does leave its own step undetermined.
    if (follows || own === 'broken') discounted.add(at)
    const transaction = own === expected ? [] : findTransactionSteps(reference, at)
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

/** `broken` is an internal error, a crash or a timeout, which is never a valid result. */
function classifyEnding(record: StepRecord | undefined): 'success' | 'error' | 'broken' {
  if (!record || !isUsableReference(record)) return 'broken'
  return record.outcomes.every(isSuccess) ? 'success' : 'error'
}

function restoreAffectedObjects(
  variant: History,
  reference: History,
  affected: AffectedObjects,
): History['state'] {
  if (affected.isEverything) return reference.state
  const [[own], [expected]] = [variant.state, reference.state]
  if (own?.kind !== 'state' || expected?.kind !== 'state') return variant.state
  const isAffected = (key: string): boolean => affected.has(key.split(/[.:]/).at(-1) ?? '')
  const objects = new Map([
    ...[...own.objects].filter(([key]) => !isAffected(key)),
    ...[...expected.objects].filter(([key]) => isAffected(key)),
  ])
  return [{ ...own, objects }]
}
