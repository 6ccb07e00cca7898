import { rerun as rerunUntil } from '../../../triage/confirm/reruns.js'
import { formatCheckId } from './check-result.js'
import { type Change, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import type { ExpectedCase } from './expected-case.js'
import { isTimed } from './timing.js'

const RERUNS = 2
/** A failure that was intermittent elsewhere may have occurred in every recorded run by chance. */
const DOUBTFUL_RERUNS = 12

/**
 * Keeps only those fixed, changed and exposed checks that are the same in every rerun, so that an unchanged
 * server needs no new recording. If a rerun has a regression, its verdict is returned instead.
 */
export async function keepLastingChanges(
  verdict: CaseVerdict,
  { plan, expectations, instability }: ExpectedCase,
  rerun: () => Promise<CaseVerdict>,
): Promise<CaseVerdict> {
  if (verdict.changes.some(isRegression)) return verdict
  const all = verdict.changes.filter(({ kind }) => ['fixed', 'changed', 'exposed'].includes(kind))
  const isDoubtful = (one: Change): boolean =>
    isTimed(plan) || instability.mayRecur(expectations.get(formatCheckId(one)))
  const identify = (one: Change): string =>
    `${one.kind} ${formatCheckId(one)} ${one.result?.snapshot}`
  let left = all
  let regressed: CaseVerdict | undefined
  const run = async (): Promise<void> => {
    const later = await rerun()
    if (later.changes.some(isRegression)) regressed = later
    const again = new Set(later.changes.map(identify))
    left = left.filter((one) => again.has(identify(one)))
  }
  await rerunUntil(() => run().then(() => true), {
    runsMax: DOUBTFUL_RERUNS,
    isDecided: ({ length: runs }) =>
      regressed !== undefined || left.length === 0 || (runs >= RERUNS && !left.every(isDoubtful)),
  })
  const passing = new Set(all.filter((one) => !left.includes(one)))
  return regressed ?? { ...verdict, changes: verdict.changes.filter((one) => !passing.has(one)) }
}
