import { TargetLost } from '../../../core/errors.js'
import type { CaseId, Plan } from '../../../core/plan.js'
import type { Target } from '../../../core/target.js'
import { isCutShort } from '../../../execute/both-sides/cut-short.js'
import { ReconnectingTarget } from '../../../execute/both-sides/reconnecting-target.js'
import type { Trial } from '../../../execute/both-sides/trial.js'
import type { EventBody } from '../../../report/events.js'
import type { CaseJudge } from '../../../runner/case-judge.js'
import type { SupportedTrials } from '../../../runner/refusals/supported-trials.js'
import { excuseObservation } from '../../../triage/excuse/excuses.js'
import type { KnownDifferences } from '../../../triage/excuse/known/known-differences.js'
import { buildKnownMatchedEvent } from '../../../triage/excuse/known/known-events.js'
import { listCaseDifferences } from '../../../triage/group/differences.js'
import { judgeCase, runOnSubject } from './check-case.js'
import { parseStepIndex } from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import { excuseChecked, excuseRecorded, listOpenRuns } from './excuse-checks.js'
import { recordExpectations } from './expectation.js'
import { Instability } from './instability.js'
import { CaseRecorder } from './record-case.js'
import { createSupportedTrials, getExecutedPlan } from './record-suite.js'
import { RegressionLog } from './regression-log.js'
import { type CheckContext, observeCase, toCheckedRun } from './run-checks.js'
import { SharedFindings } from './shared-findings.js'

/** How often a case that may have regressed is recorded on the baseline. */
const BASELINE_RUNS = 3
const KNOWN = { reason: 'known', evidence: 'a known difference of this case' } as const

/**
 * `run --baseline TARGET`: records each case on the baseline, and then applies the rule of `check`
 * to the same case on the subject. Only statements that the baseline rejects are skipped, so a
 * feature that the subject has lost is a regression.
 */
export class BaselineJudge implements CaseJudge {
  private readonly onBaseline: CheckContext
  private readonly supported: SupportedTrials
  private readonly shared: SharedFindings
  private readonly log: RegressionLog
  private readonly instability = new Instability()

  constructor(
    private readonly context: CheckContext & { readonly known?: KnownDifferences },
    baseline: Target,
    private readonly emit: (event: EventBody) => void,
  ) {
    this.onBaseline = { ...context, sides: { ...context.sides, subject: baseline } }
    this.supported = createSupportedTrials(this.onBaseline)
    this.shared = new SharedFindings(context.sides, baseline.facts.name)
    this.log = new RegressionLog(context, emit)
    emit({ type: 'checks-started', mode: 'baseline', source: baseline.facts.name })
  }

  get findingCount(): number {
    return this.log.groupCount
  }

  async run(id: CaseId, generated: Plan): Promise<Trial> {
    const { instability } = this
    const context = observeCase(this.context, id)
    const startedMs = context.nowMs()
    const { trial, refused: skipped, simplified } = await this.supported.run(generated)
    const plan = getExecutedPlan(trial.evidence)
    const first = toCheckedRun(trial, context)
    let expectations = recordExpectations([first.results])
    let isSuspect = false
    try {
      const run = await runOnSubject({ plan, expectations }, context)
      isSuspect = compareResults(expectations, run.results).some(isRegression)
      if (isSuspect) {
        const recorder = new CaseRecorder(plan, this.onBaseline)
        await recorder.add(first)
        expectations = await recorder.finish(BASELINE_RUNS)
      }
      instability.add(expectations)
      const verdict = await judgeCase(run, { plan, expectations, instability }, context)
      const recorded = { id, name: `${id.workload} #${id.index}`, plan, expectations }
      const rest = this.dropKnown(id, verdict)
      for (const one of rest.changes.some(isRegression) ? [] : listOpenRuns(context)) {
        const changes = compareResults(expectations, one.results)
        const left = this.dropKnown(undefined, { ...verdict, run: one, changes })
        excuseChecked(left, expectations, left.changes.length < changes.length ? KNOWN : undefined)
      }
      this.log.add(recorded, rest, {
        elapsedMs: context.nowMs() - startedMs,
        skipped,
        simplified,
      })
      this.shared.add(id, verdict)
      return run.trial
    } catch (error) {
      const { subject } = context.sides
      if (error instanceof TargetLost && subject instanceof ReconnectingTarget && subject.gone)
        this.emit({ type: 'subject-died', reason: error.reason })
      else if (isSuspect && isCutShort(error)) this.reportUndecided(id)
      excuseRecorded({ expectations }, context)
      for (const one of context.ledger?.listOpen(id).flatMap(({ unexcused }) => unexcused) ?? [])
        excuseObservation(one, { reason: 'undecided', evidence: 'the run ended before the reruns' })
      throw error
    }
  }

  async finish(): Promise<void> {
    const ids = await this.log.triage()
    for (const event of this.shared.listEvents(ids)) this.emit(event)
  }

  /** A comparison that was cut short is neither agreement nor a regression. */
  private reportUndecided({ workload, index }: CaseId): void {
    const because = `case ${index} may have regressed, but the run ended before that was decided`
    this.emit({ type: 'case-not-run', workload, index, because })
  }

  /** Known differences apply in `run`, also to the checks that fail as their consequence. */
  private dropKnown(id: CaseId | undefined, verdict: CaseVerdict): CaseVerdict {
    const { known, sides } = this.context
    if (!known || known.isEmpty || !verdict.changes.some(isRegression)) return verdict
    const { all, blockedAt = Infinity } = listCaseDifferences(
      verdict.run.trial,
      sides.profile,
      known,
    )
    for (const { known: match, key } of all)
      if (match && id)
        this.emit(buildKnownMatchedEvent({ ...key, known: match, isReduced: false }, id))
    const isKnown = (change: Change): boolean => {
      const step = Math.min(
        change.result?.stepIndex ?? parseStepIndex(change) ?? Infinity,
        blockedAt,
      )
      const here = all.filter(({ mismatch }) => (mismatch.stepIndex ?? Infinity) === step)
      const causes = here.length > 0 || change.section.startsWith('step') ? here : all
      return causes.length > 0 && causes.every((difference) => difference.known)
    }
    return {
      ...verdict,
      changes: verdict.changes.filter((one) => !isRegression(one) || !isKnown(one)),
    }
  }
}
