import { volatileCall } from '../../../compare/determined/volatile.js'
import { statementsOf } from '../../../core/plan.js'
import { rerun as rerunUntil } from '../../../triage/confirm/reruns.js'
import { formatCheckId, isFatal } from './check-result.js'
import { compareResults, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import type { ExpectedCase } from './expected-case.js'
import { type CheckContext, rerunReference } from './run-checks.js'

const RERUNS_MAX = 30

/**
 * A DuckDB release can corrupt tables at random, in the server and in the reference alike, and a few
 * reference runs often agree by chance. If one of a case's tables has varied on the reference for no visible reason,
 * also in another case, a regression is therefore dropped if some further run of the reference agrees with the server.
 */
export async function dropSharedVariants(
  verdict: CaseVerdict,
  { expectations, instability }: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  const { plan, concurrent, unrepeated } = verdict.run.trial.evidence
  // A clock or random value varies in every run, so it cannot explain a table that varied only in some.
  const { unstable } = context.sides.profile
  const hasVaried =
    instability.hasRandomTable(expectations) ||
    ((unrepeated?.objects.length ?? 0) > 0 &&
      !statementsOf(plan).some(({ sql }) => volatileCall(sql, unstable)))
  if (concurrent || !hasVaried) return verdict
  const candidates = verdict.changes.filter(
    (one) => isRegression(one) && !isFatal(one.result?.failure),
  )
  let left = candidates
  const run = async (): Promise<void> => {
    const { results } = await rerunReference(verdict.run, context)
    const ids = new Set(
      compareResults(expectations, results).filter(isRegression).map(formatCheckId),
    )
    // A check that a rerun did not execute has not passed. Only an oracle's anomalies vanish when they pass.
    left = left.filter(
      (one) =>
        ids.has(formatCheckId(one)) ||
        (!one.section.startsWith('oracle') && !results.has(formatCheckId(one))),
    )
  }
  await rerunUntil(() => run().then(() => true), {
    runsMax: RERUNS_MAX,
    isDecided: () => left.length === 0,
  })
  const shared = new Set(candidates.filter((one) => !left.includes(one)))
  return {
    ...verdict,
    changes: verdict.changes.filter((one) => !shared.has(one)),
    nondeterministic: verdict.nondeterministic + shared.size,
    shared: new Set([...shared].map(formatCheckId)),
  }
}
