import type { Evidence } from '../../core/history.js'
import { LOCATION } from '../../core/mismatch-location.js'
import { statementAt } from '../../core/plan.js'
import { shortHash } from '../../core/short-hash.js'
import type { Mismatch, Oracle } from '../../core/verdict.js'

export interface PlacedMismatch {
  readonly trial: { readonly evidence: Evidence }
  readonly oracle: Oracle
  readonly mismatch: Mismatch
}

/** Whether a mismatch of one execution is back in another: at the same place, with the same wrong result. */
export function recurs(one: PlacedMismatch, other: PlacedMismatch): boolean {
  return isSamePlace(one, other) && describeWrongResult(one) === describeWrongResult(other)
}

/** Whether two mismatches are the same anomaly of the same statement, column or object. Step numbers may differ. */
export function isSamePlace(one: PlacedMismatch, other: PlacedMismatch): boolean {
  return PLACE.every((read) => read(one) === read(other))
}

const HASH_DIGITS = 12

/** What `recurs` compares, in the form that the event log stores for another process. */
export function hashMismatch(one: PlacedMismatch): { place: string; digest: string } {
  return {
    place: shortHash(JSON.stringify(PLACE.map((read) => read(one))), HASH_DIGITS),
    digest: shortHash(describeWrongResult(one), HASH_DIGITS),
  }
}

const PLACE: readonly ((one: PlacedMismatch) => string | undefined)[] = [
  ({ oracle }) => oracle.name,
  ({ mismatch }) => mismatch.mismatch,
  ({ mismatch }) => mismatch.code,
  ({ trial, mismatch }) => statementAt(trial.evidence.plan, mismatch.stepIndex)?.sql,
  ({ mismatch }) => mismatch[LOCATION]?.cell?.column.name,
]

/** Omits what differs between any two executions: the schema, the nodes' addresses and the step numbers. */
function describeWrongResult({ mismatch: { mismatch, subject, facts } }: PlacedMismatch): string {
  const text = mismatch === 'state' ? subject.slice(subject.indexOf('\n') + 1) : subject
  return text.replace(facts?.nodes?.[1] ?? '', '').replaceAll(/goldeneye_\w+|before-step-\d+/g, '')
}
