import type { CHECK } from '../config/options/check.js'
import type { FlagTable } from '../config/options/commands.js'
import type { ApiOptions } from '../config/options/flag.js'
import type { CheckChange, CheckCounts } from '../report/checks/check-events.js'
import type { TargetOptions } from './call.js'
import { type RunResult, toRunResult } from './run.js'

/** Options of `goldeneye check`. */
export interface CheckOptions
  extends TargetOptions,
    ApiOptions<FlagTable<'check'>>,
    ApiOptions<typeof CHECK.check.takes> {}

export interface CheckedCase {
  readonly name: string
  /** The number of checks with each result. */
  readonly counts: Readonly<CheckCounts>
  /** The first differences of each kind from the recording. */
  readonly changes: readonly Readonly<CheckChange>[]
}

export interface CheckResult extends RunResult {
  /** The cases that finished. Assert on `verdict`, because a crash can end the run before any has. */
  readonly cases: readonly CheckedCase[]
}

/** Runs or records a suite, like `goldeneye check`. Throws UsageError and TargetLost. */
export async function checkSuite(options: CheckOptions = {}): Promise<CheckResult> {
  const flags = await (await import('./read-options.js')).readOptions('check', options)
  const { checkExpectations } = await import('../commands/check/check.js')
  const { DEFAULT_SUITE_FOLDER } = await import('../config/options/check.js')
  const outcome = await checkExpectations({
    ...flags,
    ignoresProcessSignals: true,
    expected: flags.expected ?? DEFAULT_SUITE_FOLDER,
    only: options.only ?? undefined,
    faults: flags.faults || undefined,
    workload: flags.workload?.length ? flags.workload : undefined,
  })
  const checked = outcome.report?.summary.checks?.cases ?? []
  return {
    ...toRunResult(outcome),
    cases: checked.map(({ name, counts, changes }) => ({ name, counts, changes })),
  }
}
