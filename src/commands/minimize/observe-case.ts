import { listCaseFeatures } from '../../cases/features/case-features.js'
import type { FunctionNames } from '../../cases/features/reading.js'
import { attachesLake } from '../../cases/import/duckdb/lake-script.js'
import type { LoadedCase } from '../../cases/import/loaded-case.js'
import { UsageError } from '../../core/errors.js'
import { isTimeout } from '../../core/outcome.js'
import { statementsOf } from '../../core/plan.js'
import type { Target } from '../../core/target.js'
import { roundToTenths } from '../../report/numbers.js'
import { type ObserveSettings, observePlan } from '../../runner/observe.js'
import { explainGap, findGaps } from './coverage/gaps.js'

export interface CaseEnvironment extends ObserveSettings {
  readonly functions: FunctionNames
  readonly extensions: ReadonlySet<string> | undefined
}

export function needsLake({ needs, case: { plan } }: LoadedCase): boolean {
  return needs?.extensions.includes('ducklake') === true || attachesLake(plan)
}

/** Runs a case and returns its entry for the feature index. Throws UsageError if its requirements are not met. */
export async function observeCase(
  loaded: LoadedCase,
  target: Target,
  environment: CaseEnvironment,
) {
  const { plan } = loaded.case
  const extension = loaded.needs?.extensions.find((name) => !environment.extensions?.has(name))
  if (extension !== undefined)
    throw new UsageError(
      `needs the extension ${extension}, which the reference lacks`,
      'move it out of the folder that you minimize',
    )
  const seen = await observePlan(plan, target, environment)
  const gaps = findGaps(loaded, seen)
  const unread = gaps.find(({ kind }) => kind === 'missing-file')
  if (unread)
    throw new UsageError(
      `line ${unread.line} reads a file that is not available`,
      'run the command in the folder that its paths start from',
    )
  const features = listCaseFeatures(
    plan,
    { ...seen, gaps: new Set(gaps.map(({ stepIndex }) => stepIndex)) },
    environment.functions,
  )
  const isLate = seen.records.some(({ outcomes }) => outcomes.some(isTimeout))
  return {
    ms: roundToTenths(seen.ms),
    statements: statementsOf(plan).length,
    // A lake's statements run in the client, so they do not test what the same statements test on a server.
    features: needsLake(loaded) ? features.map((feature) => `lake ${feature}`) : features,
    ...(gaps[0] && {
      gapLine: gaps[0].line,
      gapReason: explainGap(gaps[0]),
      missing: [...new Set(gaps.flatMap(({ name }) => name ?? []))],
    }),
    ...(isLate && { timedOutMs: environment.timeoutMs }),
  }
}
