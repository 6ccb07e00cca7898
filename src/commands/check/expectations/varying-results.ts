import { formatCheckId, isFatal } from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import { digestFailure, type Expectations } from './expectation.js'
import type { Instability } from './instability.js'

/** One variant can be far more likely than the others, so two reruns would often agree by chance. */
const RERUNS_MAX = 16

interface Recording {
  readonly expectations: Expectations
  readonly instability: Instability
}

/**
 * An old bug can give random wrong results, such as struct fields in hash order, and some of its checks
 * have the same result in every recorded run by chance. A different result of such a check is a
 * regression only if every rerun repeats it. If a rerun has a new crash or hang, its verdict is returned instead.
 */
export async function markVaryingResults(
  verdict: CaseVerdict,
  recording: Recording,
  rerun: () => Promise<CaseVerdict>,
): Promise<CaseVerdict> {
  const candidates = verdict.changes.filter((one) => mayBeVariant(one, recording))
  const varying = new Set<Change>()
  for (let count = 0; count < RERUNS_MAX && varying.size < candidates.length; count += 1) {
    const later = await rerun()
    if (later.changes.some((one) => isRegression(one) && isFatal(one.result?.failure))) return later
    const { results } = later.run
    for (const one of candidates) {
      const [first, again] = [one.result?.failure, results.get(formatCheckId(one))?.failure]
      if (first && again && digestFailure(first) !== digestFailure(again)) varying.add(one)
    }
  }
  return {
    ...verdict,
    changes: verdict.changes.map((one) => (varying.has(one) ? { ...one, kind: 'flaky' } : one)),
  }
}

/** Whether only the hash of the result differs, and results with this symptom varied elsewhere in the suite. */
function mayBeVariant(change: Change, { expectations, instability }: Recording): boolean {
  const id = formatCheckId(change)
  const [recorded, { result }] = [expectations.get(id), change]
  if (!isRegression(change) || !recorded || !result || !instability.varies(result)) return false
  const withoutHashes = { ...recorded, digest: undefined, values: undefined }
  return !compareResults(new Map([[id, withoutHashes]]), new Map([[id, result]])).some(isRegression)
}
