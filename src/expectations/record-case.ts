import { hasUnrepeated } from '../findings/attribution/reference-stability.js'
import { isOfRows } from '../model/gravity.js'
import type { Plan } from '../model/plan.js'
import { type Expectations, recordExpectations } from './expectation.js'
import {
  type CheckContext,
  type CheckedRun,
  dropNondeterministic,
  runChecks,
} from './run-checks.js'

export const DEFAULT_RUNS = 3

/** A case with one unstable check probably has more, so it is run this many times as often. */
const UNSTABLE_RUNS_FACTOR = 3

export interface Recording {
  readonly first: CheckedRun
  readonly expectations: Expectations
}

/** Runs a case repeatedly and records its checks. `first` is an execution that has already finished. */
export async function recordCase(
  plan: Plan,
  context: CheckContext,
  options: { readonly runs: number; readonly first?: CheckedRun },
): Promise<Recording> {
  const raw = options.first ?? (await runChecks(plan, context))
  const hasWrongRows = [...raw.results.values()].some(
    ({ failure }) => failure && isOfRows(failure.kind),
  )
  const first = hasWrongRows ? await dropNondeterministic(raw, context) : raw
  const results = [first.results]
  const repeatUntil = async (count: number): Promise<Expectations> => {
    while (results.length < count) {
      const run = await runChecks(plan, context)
      results.push(
        (hasUnrepeated(first.trial.evidence) ? await dropNondeterministic(run, context) : run)
          .results,
      )
    }
    return recordExpectations(results)
  }
  const expectations = await repeatUntil(options.runs)
  const isUnstable = [...expectations.values()].some(({ status }) => status === 'unstable')
  return {
    first,
    expectations: isUnstable
      ? await repeatUntil(options.runs * UNSTABLE_RUNS_FACTOR)
      : expectations,
  }
}
