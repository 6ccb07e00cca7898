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
import { observeEffects } from './effects/observe-effects.js'

export interface CaseEnvironment extends ObserveSettings {
  readonly functions: FunctionNames
  readonly extensions: ReadonlySet<string> | undefined
  /** For a rerun: the features of the first run. It need not look for others. */
  readonly candidates?: readonly string[]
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
  // A statement that crashed or hung would do so again.
  const lostAt = seen.records.findIndex(({ outcomes }) =>
    outcomes.some(({ kind }) => kind === 'unknown'),
  )
  const steps = plan.steps.slice(0, lostAt < 0 ? undefined : lostAt)
  // A lake's statements run in the client, so they do not test what the same statements test on a server.
  const isLake = needsLake(loaded)
  const label = (feature: string): string => (isLake ? `lake ${feature}` : feature)
  const candidates = environment.candidates && new Set(environment.candidates)
  const effects = await observeEffects({ ...plan, steps, clients: undefined }, target, {
    ...environment,
    isWanted: candidates && ((feature) => candidates.has(label(feature))),
  })
  const unprobedAt = steps.findIndex(
    (step) => step.kind === 'statement' && step.statement.sql === effects.stoppedAt,
  )
  const features = [
    ...listCaseFeatures(
      plan,
      { ...seen, gaps: new Set(gaps.map(({ stepIndex }) => stepIndex)) },
      environment.functions,
    ),
    ...effects.features,
  ]
  const isStopped = effects.stoppedAt !== undefined
  const isLate = isStopped || seen.records.some(({ outcomes }) => outcomes.some(isTimeout))
  return {
    ms: roundToTenths(seen.ms),
    statements: statementsOf(plan).length,
    features: features.map(label),
    ...(isStopped && {
      gapLine: loaded.lines?.[unprobedAt] ?? 1,
      gapReason: 'a query that measures its effects timed out or crashed',
    }),
    ...(gaps[0] && {
      gapLine: gaps[0].line,
      gapReason: explainGap(gaps[0]),
      missing: [...new Set(gaps.flatMap(({ name }) => name ?? []))],
    }),
    ...(isLate && { timedOutMs: environment.timeoutMs }),
  }
}
