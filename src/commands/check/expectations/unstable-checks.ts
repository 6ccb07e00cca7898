import {
  type FailureRate,
  isConfirmed,
  judgeReruns,
  rerun as rerunUntil,
} from '../../../triage/confirm/reruns.js'
import { formatCheckId } from './check-result.js'
import { addPrevious, type Change, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import type { ExpectedCase } from './expected-case.js'
import { isTimingFault } from './timing.js'

/** Enough to tell "always" from a recorded rate of 4 in 9. */
const RATE_RERUNS_MAX = 24
/** For a line without a rate: the lowest that a default recording can have seen. A rise above it is only `unrecorded`. */
const ASSUMED_RATE: FailureRate = { failed: 1, runs: 9 }

/**
 * Reruns a case in which unstable checks have failed or timing may have caused a fault, and reports the checks that
 * now fail clearly more often. If a rerun has a regression of its own, its verdict is returned instead.
 */
export async function measureUnstableChecks(
  verdict: CaseVerdict,
  expected: ExpectedCase,
  rerun: () => Promise<CaseVerdict>,
): Promise<CaseVerdict> {
  if (verdict.changes.some(isRegression)) return verdict
  const listFlaky = ({ changes }: CaseVerdict) =>
    new Set(changes.filter(({ kind }) => kind === 'flaky').map(formatCheckId))
  const flaky = listFlaky(verdict)
  const measured = [...verdict.run.results].flatMap(([id, result]) => {
    const recorded = expected.expectations.get(id)
    const { failure } = result
    const isNew = flaky.has(id) && isTimingFault(result, expected)
    const rate = isNew ? { failed: 0, runs: expected.timedRuns ?? 0 } : recorded?.rate
    return failure && (isNew || recorded?.status === 'unstable')
      ? { id, result, failure, rate, isNew, now: { seen: 0, of: 0 } }
      : []
  })
  let regressed: CaseVerdict | undefined
  const listOpen = () =>
    measured.filter(
      ({ rate = ASSUMED_RATE, now }) => judgeReruns(rate, now, RATE_RERUNS_MAX) === 'open',
    )
  const run = async (): Promise<void> => {
    const later = await rerun()
    if (later.changes.some(isRegression)) regressed = later
    const again = listFlaky(later)
    for (const { id, isNew, now } of listOpen()) {
      now.of += 1
      if (isNew ? again.has(id) : later.run.results.get(id)?.failure) now.seen += 1
    }
  }
  await rerunUntil(() => run().then(() => true), {
    runsMax: RATE_RERUNS_MAX,
    isDecided: () => regressed !== undefined || listOpen().length === 0,
  })
  const risen = measured
    .filter(({ rate = ASSUMED_RATE, now }) => isConfirmed(rate, now))
    .map(({ result, failure, rate, now }): Change => {
      const previous =
        rate && `in ${rate.failed} of ${rate.runs} runs, now in ${now.seen} of ${now.of}`
      return {
        kind: rate ? 'regression' : 'unrecorded',
        section: result.section,
        name: result.name,
        result: previous ? { ...result, failure: addPrevious(failure, previous) } : result,
      }
    })
  const ids = new Set(risen.map(formatCheckId))
  const others = verdict.changes.filter((one) => !ids.has(formatCheckId(one)))
  return regressed ?? { ...verdict, changes: [...others, ...risen] }
}
