import { volatileCall } from '../../../compare/determined/volatile.js'
import { hasFaultSteps } from '../../../core/fault-step.js'
import { statementsOf } from '../../../core/plan.js'
import { rerunUntil } from '../../../triage/confirm/confirmation-rule.js'
import { formatCheckId, isFatal } from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import { runEdited, startEditing } from './edited-plan.js'
import type { Expectations } from './expectation.js'
import type { ExpectedCase } from './expected-case.js'
import { type CheckContext, rerunReference } from './run-checks.js'
import { isTimed } from './timing.js'

const RERUNS_MAX = 30
const SERVER_RERUNS_MAX = 8

/**
 * A DuckDB release can corrupt tables at random, in the server and in the reference alike, and a few
 * reference runs often agree by chance. In a case whose tables have varied on the reference for no visible reason, a
 * regression is therefore dropped if some further run of the reference agrees with the server.
 */
export async function dropSharedVariants(
  verdict: CaseVerdict,
  expectations: Expectations,
  context: CheckContext,
): Promise<CaseVerdict> {
  const { plan, concurrent, unrepeated } = verdict.run.trial.evidence
  // A clock or random value varies in every run, so it cannot explain a table that varied only in some.
  const { unstable } = context.sides.profile
  const hasClock = statementsOf(plan).some(({ sql }) => volatileCall(sql, unstable))
  const hasVaried =
    (unrepeated?.objects.length ?? 0) > 0 ||
    [...expectations.values()].some((one) => one.section === 'state' && one.status === 'optional')
  if (concurrent || !(hasRandomTable(expectations) || (hasVaried && !hasClock))) return verdict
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
  await rerunUntil(run, { runsMax: RERUNS_MAX, isDecided: () => left.length === 0 })
  const shared = new Set(candidates.filter((one) => !left.includes(one)))
  return {
    ...verdict,
    changes: verdict.changes.filter((one) => !shared.has(one)),
    nondeterministic: verdict.nondeterministic + shared.size,
    shared: new Set([...shared].map(formatCheckId)),
  }
}

/**
 * The server's DuckDB can corrupt a table in a way that the reference rarely repeats. If a table varied on the reference
 * in only some recorded runs, the regressions are flaky as soon as a rerun on the server has none at all.
 */
export async function markRandomCorruption(
  verdict: CaseVerdict,
  { plan, expectations, repeat = 1 }: ExpectedCase,
  context: CheckContext,
): Promise<CaseVerdict> {
  // These cases look for bugs that strike only at times, and their tables can vary for other reasons.
  const seeksRareBug = repeat > 1 || isTimed(plan) || hasFaultSteps(plan) || plan.clients
  const isCrash = (one: Change): boolean => isRegression(one) && isFatal(one.result?.failure)
  if (seeksRareBug || !hasRandomTable(expectations)) return verdict
  let latest: readonly Change[] = verdict.changes
  const run = async (): Promise<void> => {
    const { results } = await runEdited(startEditing(plan), context)
    latest = compareResults(expectations, results)
  }
  await rerunUntil(run, {
    runsMax: SERVER_RERUNS_MAX,
    isDecided: () => latest.some(isCrash) || !latest.some(isRegression),
  })
  if (latest.some(isRegression)) return verdict
  const evidence = 'DuckDB changes a table of this case at random, and a rerun had no regression'
  const mark = (one: Change): Change =>
    isRegression(one) ? { ...one, kind: 'flaky', evidence } : one
  return { ...verdict, changes: verdict.changes.map(mark) }
}

/** In a run in which a table varies on the reference, the check of its rows is left out, or covers only the stable columns. */
function hasRandomTable(expectations: Expectations): boolean {
  const find = (name: string) => expectations.get(formatCheckId({ section: 'state', name }))
  return [...expectations.values()].some(({ name, status }) => {
    const [, table] = /^object:rows:(.+)/.exec(name) ?? []
    if (table === undefined) return false
    const wasAlwaysRead = find(`object:columns:${table}`)?.status === 'pass'
    return (status === 'optional' && wasAlwaysRead) || find(`stable:rows:${table}`) !== undefined
  })
}
