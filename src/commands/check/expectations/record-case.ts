import type { Plan } from '../../../core/plan.js'
import { isDataMismatch } from '../../../core/severity.js'
import { hasNondeterministicResults } from '../../../triage/excuse/reference-stability.js'
import { type AcceptedMismatch, listAcceptedMismatches } from './accepted-failures.js'
import type { CheckResults } from './check-result.js'
import { combineRuns, type Expectations, summarizeResults } from './expectation.js'
import {
  type CheckContext,
  type CheckedRun,
  dropNondeterministic,
  runChecks,
} from './run-checks.js'
import { listSlowSteps } from './slow-steps.js'

/** A case with one unstable check probably has more, so it is run this many times as often. */
const UNSTABLE_RUNS_FACTOR = 3

/** What a recording keeps of one run. */
export interface RecordedRun {
  readonly checks: Expectations
  /** Its independent mismatches. */
  readonly accepted: readonly AcceptedMismatch[]
  readonly slowSteps: readonly number[]
}

/** Collects repeated runs of one case, and combines them into expectations. */
export class CaseRecorder {
  private isDeterministic = false

  constructor(
    private readonly plan: Plan,
    private readonly context: CheckContext,
    readonly runs: RecordedRun[] = [],
    private readonly onRun?: (run: RecordedRun) => void,
  ) {}

  /** Adds a finished run, and returns its results. Wrong rows are recorded only if the reference is deterministic. */
  async add(raw: CheckedRun): Promise<CheckResults> {
    const hasWrongRows = [...raw.results.values()].some(
      ({ failure }) => failure && isDataMismatch(failure.mismatch.mismatch),
    )
    const needsDeterminismCheck = hasWrongRows && !this.isDeterministic
    const run = needsDeterminismCheck ? await dropNondeterministic(raw, this.context) : raw
    if (needsDeterminismCheck)
      this.isDeterministic = !hasNondeterministicResults(run.trial.evidence)
    const recorded = {
      checks: summarizeResults(run.results),
      accepted: listAcceptedMismatches(run, this.context.sides.profile),
      slowSteps: listSlowSteps(run.trial.evidence),
    }
    this.runs.push(recorded)
    this.onRun?.(recorded)
    return run.results
  }

  async repeatUntil(runs: number): Promise<void> {
    while (this.runs.length < runs) await this.add(await runChecks(this.plan, this.context))
  }

  /** Completes the runs, with extra ones if a check is unstable. */
  async finish(runs: number): Promise<Expectations> {
    await this.repeatUntil(runs)
    const combine = (): Expectations => combineRuns(this.runs.map(({ checks }) => checks))
    const expectations = combine()
    if (![...expectations.values()].some(({ status }) => status === 'unstable')) return expectations
    await this.repeatUntil(runs * UNSTABLE_RUNS_FACTOR)
    return combine()
  }
}
