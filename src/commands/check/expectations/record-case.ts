import type { Plan } from '../../../core/plan.js'
import { isDataMismatch } from '../../../core/severity.js'
import { hasNondeterministicResults } from '../../../triage/attribution/reference-stability.js'
import { type AcceptedMismatch, listAcceptedMismatches } from './accepted-failures.js'
import type { CheckResults } from './check-result.js'
import { type Expectations, recordExpectations } from './expectation.js'
import {
  type CheckContext,
  type CheckedRun,
  dropNondeterministic,
  runChecks,
} from './run-checks.js'

export const DEFAULT_RUNS = 3

/** A case with one unstable check probably has more, so it is run this many times as often. */
const UNSTABLE_RUNS_FACTOR = 3

/** Collects repeated runs of one case, and combines them into expectations. */
export class CaseRecorder {
  readonly results: CheckResults[] = []
  /** The independent mismatches of all runs. */
  readonly mismatches: AcceptedMismatch[] = []
  private isDeterministic = false

  constructor(
    private readonly plan: Plan,
    private readonly context: CheckContext,
  ) {}

  /** Adds a finished run. Wrong rows are recorded only if the reference is deterministic. */
  async add(raw: CheckedRun): Promise<void> {
    const hasWrongRows = [...raw.results.values()].some(
      ({ failure }) => failure && isDataMismatch(failure.mismatch.mismatch),
    )
    const isDoubted = hasWrongRows && !this.isDeterministic
    const run = isDoubted ? await dropNondeterministic(raw, this.context) : raw
    if (isDoubted) this.isDeterministic = !hasNondeterministicResults(run.trial.evidence)
    this.results.push(run.results)
    this.mismatches.push(...listAcceptedMismatches(run, this.context.sides.profile))
  }

  async repeatUntil(runs: number): Promise<void> {
    while (this.results.length < runs) await this.add(await runChecks(this.plan, this.context))
  }

  /** Completes the runs, with extra ones if a check is unstable. */
  async finish(runs: number): Promise<Expectations> {
    await this.repeatUntil(runs)
    const expectations = recordExpectations(this.results)
    if (![...expectations.values()].some(({ status }) => status === 'unstable')) return expectations
    await this.repeatUntil(runs * UNSTABLE_RUNS_FACTOR)
    return recordExpectations(this.results)
  }
}
