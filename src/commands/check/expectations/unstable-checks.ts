import { rerunUntil } from '../../../triage/confirm/confirmation-rule.js'
import { addPrevious, type Change, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import type { Expectations } from './expectation.js'
import { type FailureRate, hasRisen, needsMoreRuns, RATE_RERUNS_MAX } from './failure-rate.js'

/** Formats 1 to 3 have no rates. This is the lowest that a default recording can have seen. */
const ASSUMED_RATE: FailureRate = { failed: 1, runs: 9 }

/**
 * Reruns a case in which unstable checks have failed, and reports those that now fail clearly more
 * often. If a rerun has a regression of its own, its verdict is returned instead.
 */
export async function measureUnstableChecks(
  verdict: CaseVerdict,
  expectations: Expectations,
  rerun: () => Promise<CaseVerdict>,
): Promise<CaseVerdict> {
  if (verdict.changes.some(isRegression)) return verdict
  const measured = [...verdict.run.results].flatMap(([id, result]) => {
    const { status, rate } = expectations.get(id) ?? {}
    const { failure } = result
    return failure && status === 'unstable'
      ? { id, result, failure, rate, now: { failed: 0, runs: 0 } }
      : []
  })
  let regressed: CaseVerdict | undefined
  const listOpen = () => measured.filter(({ rate = ASSUMED_RATE, now }) => needsMoreRuns(rate, now))
  const run = async (): Promise<void> => {
    const later = await rerun()
    if (later.changes.some(isRegression)) regressed = later
    for (const { id, now } of listOpen()) {
      now.runs += 1
      if (later.run.results.get(id)?.failure) now.failed += 1
    }
  }
  await rerunUntil(run, {
    runsMax: RATE_RERUNS_MAX,
    isDecided: () => regressed !== undefined || listOpen().length === 0,
  })
  const risen = measured
    .filter(({ rate = ASSUMED_RATE, now }) => hasRisen(rate, now))
    .map(({ result, failure, rate, now }): Change => {
      const previous =
        rate && `in ${rate.failed} of ${rate.runs} runs, now in ${now.failed} of ${now.runs}`
      return {
        kind: rate ? 'regression' : 'unrecorded',
        section: result.section,
        name: result.name,
        result: previous ? { ...result, failure: addPrevious(failure, previous) } : result,
      }
    })
  return regressed ?? { ...verdict, changes: [...verdict.changes, ...risen] }
}
