import type { Case } from '../../../../src/core/case.js'
import { type Reduction, reduceCase } from '../../../../src/triage/reduce/plans/reduce.js'
import type { ReduceOptions } from '../../../../src/triage/reduce/plans/search.js'

/** Reduces a case while a predicate holds. */
export async function reduceWhile(
  original: Case,
  holds: (candidate: Case) => Promise<boolean>,
  options: ReduceOptions,
): Promise<Reduction> {
  const stillFails = async (candidate: Case) => ({ fails: await holds(candidate) })
  return reduceCase(original, stillFails, options)
}
