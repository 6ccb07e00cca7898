import type { Plan } from '../../../core/plan.js'
import { isDataMismatch } from '../../../core/severity.js'
import { hasNondeterministicResults } from '../../../triage/excuse/reference-stability.js'
import { type AcceptedMismatch, listAcceptedMismatches } from './accepted-failures.js'
import type { CheckResults } from './check-result.js'
import { combineRuns, type Expectations, summarizeResults } from './expectation.js'
import type { Instability } from './instability.js'
import { listMaskingSteps, recordMaskedFailures } from './masked-failures.js'
import {
  type CheckContext,
  type CheckedRun,
  dropNondeterministic,
  runChecks,
} from './run-checks.js'
import { listSlowSteps } from './slow-steps.js'
import type { RecordedCase } from './suite/suite-folder.js'
import { isTimed } from './timing.js'

/** A case with one unstable check probably has more, so it is run this many times as often. So is one that depends on timing. */
const UNSTABLE_RUNS_FACTOR = 3

/** Without `--runs`, a case whose results agree in this many runs is stable. */
export const STABLE_RUNS = 2
/**
 * Without `--runs`, this many runs must agree on a wrong result that may be random. If a rare variant
 * were recorded as the only one, `check` would seldom see it again, and report the usual one as a regression.
 */
const LUCKY_RESULT_RUNS = 4
/** Without `--runs`, an unstable case gets enough runs to show later that a failure has become constant. */
const UNSTABLE_RUNS = 9

/** What a recording keeps of one run. */
export interface RecordedRun {
  readonly checks: Expectations
  /** Its independent mismatches. */
  readonly accepted: readonly AcceptedMismatch[]
  readonly slowSteps: readonly number[]
  /** The indexes of the steps whose failures mask later ones. */
  readonly masking?: readonly number[]
}

type Recording = Pick<RecordedCase, 'expectations' | 'slowSteps' | 'timedRuns' | 'masked'>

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
    this.addDetermined(run)
    return run.results
  }

  /** Adds a run whose wrong rows, if it has any, are known to be deterministic. */
  addDetermined(run: CheckedRun): void {
    const recorded = {
      checks: summarizeResults(run.results),
      accepted: listAcceptedMismatches(run, this.context.sides.profile),
      slowSteps: listSlowSteps(run.trial.evidence),
      masking: listMaskingSteps(run),
    }
    this.runs.push(recorded)
    this.onRun?.(recorded)
  }

  async repeatUntil(runs: number): Promise<void> {
    while (this.runs.length < runs) await this.add(await runChecks(this.plan, this.context))
  }

  /** The expectations from the runs so far. */
  combine(): Expectations {
    return combineRuns(this.runs.map(({ checks }) => checks))
  }

  /** Adds runs if the suite shows that one of this case's wrong results may be random. */
  async repeatLuckyResults(instability: Instability): Promise<void> {
    if (instability.mayHaveLuckyResult(this.combine())) await this.repeatUntil(LUCKY_RESULT_RUNS)
  }

  /** Completes the runs, with extra ones if a check is unstable. */
  async finish(runs: number, unstableRuns = runs * UNSTABLE_RUNS_FACTOR): Promise<Expectations> {
    await this.repeatUntil(runs)
    const expectations = this.combine()
    if (![...expectations.values()].some(({ status }) => status === 'unstable')) return expectations
    await this.repeatUntil(unstableRuns)
    return this.combine()
  }

  /** Completes the runs, and adds what a suite stores besides the expectations. `given` is the value of `--runs`. */
  async finishForSuite(given?: number, repeat = 1): Promise<Recording> {
    const { plan } = this
    const usual = given ?? STABLE_RUNS
    if (isTimed(plan)) await this.repeatUntil(usual * UNSTABLE_RUNS_FACTOR)
    const runs = Math.max(usual, repeat)
    const unstableRuns = Math.max(runs * UNSTABLE_RUNS_FACTOR, given ? 0 : UNSTABLE_RUNS)
    const expectations = await this.finish(runs, unstableRuns)
    const listCommon = (key: 'slowSteps' | 'masking') =>
      this.runs[0]?.[key]?.filter((step) => this.runs.every((run) => run[key]?.includes(step))) ??
      []
    const masking = listCommon('masking')
    return {
      expectations,
      slowSteps: listCommon('slowSteps'),
      timedRuns: isTimed(plan) ? this.runs.length : undefined,
      masked: await recordMaskedFailures({ plan, expectations, masking }, this.context),
    }
  }
}
