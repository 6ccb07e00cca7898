import { rerun as rerunUntil } from '../../../triage/confirm/reruns.js'
import { formatCheckId, hasWrongData, isFatal } from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import { digestFailure, type Expectations } from './expectation.js'
import type { Instability } from './instability.js'

/** One variant can be far more likely than the others, so two reruns would often agree by chance. */
const RERUNS_MAX = 16
/** Once a result is known to vary, the recorded one may be one of many. */
const VARYING_RERUNS_MAX = 64

interface Recording {
  readonly expectations: Expectations
  readonly instability: Instability
}

/**
 * An old bug can give random wrong results, such as struct fields in hash order, and some of its checks
 * have the same result in every recorded run by chance. A different result of such a check is a
 * regression unless the reruns have both the recorded result and another one: a rare bug also lets the
 * recorded result recur. If a rerun has a new crash, hang or other wrong data, its verdict is returned instead.
 */
export async function markVaryingResults(
  verdict: CaseVerdict,
  recording: Recording,
  rerun: () => Promise<CaseVerdict>,
): Promise<CaseVerdict> {
  const candidates = verdict.changes.filter((one) => mayBeVariant(one, recording))
  const [varying, recurred] = [new Set<Change>(), new Set<Change>()]
  const differed = new Set<Change>()
  let fatal: CaseVerdict | undefined
  const run = async (): Promise<void> => {
    const later = await rerun()
    if (markAsVariants(later, recording).changes.some(isRegression)) fatal = later
    const changed = new Set(later.changes.map(formatCheckId))
    for (const one of candidates) {
      const id = formatCheckId(one)
      const [first, again] = [one.result?.failure, later.run.results.get(id)?.failure]
      if (first && again && digestFailure(first) !== digestFailure(again)) varying.add(one)
      if (again) (changed.has(id) ? differed : recurred).add(one)
    }
  }
  const isVariant = (one: Change) => recurred.has(one) && differed.has(one)
  const isOpen = (one: Change, runs: number) =>
    !isVariant(one) && (runs < RERUNS_MAX || varying.has(one))
  await rerunUntil(() => run().then(() => true), {
    runsMax: VARYING_RERUNS_MAX,
    isDecided: ({ length: runs }) =>
      fatal !== undefined || !candidates.some((one) => isOpen(one, runs)),
  })
  const changes = verdict.changes.map(
    (one): Change => (isVariant(one) ? { ...one, kind: 'flaky' } : one),
  )
  return fatal ?? { ...verdict, changes }
}

/** In a rerun that looks for variants, only a crash, a hang or other wrong data is a regression by itself. */
export function markAsVariants(verdict: CaseVerdict, recording: Recording): CaseVerdict {
  const isNew = (one: Change): boolean =>
    isFatal(one.result?.failure) ||
    (hasWrongData(one.result?.failure) && !mayBeVariant(one, recording))
  const mark = (one: Change): Change =>
    isRegression(one) && !isNew(one) ? { ...one, kind: 'flaky' } : one
  return { ...verdict, changes: verdict.changes.map(mark) }
}

/** Whether only the hash of the result differs, and results with this symptom varied elsewhere in the suite. */
function mayBeVariant(change: Change, { expectations, instability }: Recording): boolean {
  const id = formatCheckId(change)
  const [recorded, { result }] = [expectations.get(id), change]
  if (
    !isRegression(change) ||
    !recorded ||
    !result ||
    isFatal(result.failure) ||
    !instability.varies(result)
  )
    return false
  // A random column explains other values in it, but no lost row and no other wrong column.
  const parts =
    recorded.parts && new Map([...recorded.parts.keys()].map((part) => [part, undefined]))
  const withoutHashes = { ...recorded, digest: undefined, values: undefined, parts }
  return !compareResults(new Map([[id, withoutHashes]]), new Map([[id, result]])).some(isRegression)
}
