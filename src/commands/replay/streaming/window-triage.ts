import { compareNodes, compareWithReference } from '../../../compare/state-mismatch.js'
import type { Evidence, History, InternalLoss } from '../../../core/history.js'
import type { Plan, SessionSpec, Step } from '../../../core/plan.js'
import type { Target } from '../../../core/target.js'
import { isCutShort } from '../../../execute/both-sides/cut-short.js'
import {
  getObservation,
  listPlacedMismatches,
  type PlacedMismatch,
} from '../../../execute/both-sides/ledger.js'
import { isSamePlace } from '../../../execute/both-sides/recurrence.js'
import {
  findFirstMismatch,
  type JudgedMismatch,
  tryPlan,
} from '../../../execute/both-sides/trial.js'
import type { Trial } from '../../../execute/both-sides/trial-settings.js'
import { pluralize } from '../../../report/numbers.js'
import { restrictEvidence } from '../../../runner/restrict-evidence.js'
import { buildInternalLoss } from '../../../triage/confirm/lost-connection.js'
import { excuseObservation } from '../../../triage/excuse/excuses.js'
import { Findings } from '../../../triage/findings.js'
import { generateDependencySlices } from '../../../triage/reduce/plans/slice.js'
import { normalizePlan } from '../../../triage/reduce/plans/tidy.js'
import type { EarlierSteps } from './earlier-steps.js'
import type { WindowReplayContext } from './window-context.js'

const RERUNS_PER_FILE_MAX = 24

/** Turns the mismatches of a streamed file into findings, by reproducing them with the steps that were kept. */
export class WindowTriage {
  private readonly findings: Findings
  private rerunCount = 0

  constructor(
    private readonly context: WindowReplayContext,
    private readonly earlier: EarlierSteps,
  ) {
    const { sides, investigation, known, log, from } = context
    this.findings = new Findings(
      sides,
      { ...investigation, known, isFile: true, ledger: context.observations },
      log,
    )
    this.findings.begin(from)
  }

  /** Reports a connection that was lost outside the file's steps, and whatever still waits. */
  async end(loss: InternalLoss | undefined, sessions: readonly SessionSpec[]): Promise<void> {
    const {
      findings,
      context: { sides, from },
    } = this
    if (loss) {
      const empty = ({ facts }: Target): History => ({ target: facts, records: [], state: [] })
      const { evidence } = this.earlier.before({
        plan: { sessions, steps: [], features: [] },
        reference: empty(sides.reference),
        subject: empty(sides.subject),
      })
      findings.settings.onStep?.({ plan: evidence.plan, records: evidence.subject.records })
      findings.lost(buildInternalLoss(loss.statements, loss.outcome))
      await findings.consider({ evidence, verdicts: [] }, from)
      await findings.drain()
    }
    await findings.end()
  }

  /** A rerun stands for a wrong state only if all the same objects differ in it. `where` is the place in the file. */
  async investigateState(trial: Trial, where: string): Promise<void> {
    const { from, log } = this.context
    const { plan } = trial.evidence
    const found = findFirstMismatch(trial)
    if (!found) return
    const isOptional = log.shown.size > 0 && this.rerunCount++ >= RERUNS_PER_FILE_MAX
    const again = isOptional
      ? undefined
      : await this.reproduces(plan, ({ oracle }) => oracle === found.oracle)
    const listKeys = (evidence: Evidence): readonly string[] =>
      [
        compareWithReference({ ...evidence, unrepeated: trial.evidence.unrepeated }),
        ...compareNodes(evidence),
      ].flatMap((one) => one?.keys ?? [])
    const repeated = new Set(again && listKeys(again.evidence))
    if (
      again &&
      (log.shown.size > 0 || listKeys(trial.evidence).every((key) => repeated.has(key)))
    ) {
      for (const one of listPlacedMismatches(trial))
        settleByRerun(one, again, (other) => other.oracle === one.oracle)
      return
    }
    const because = isOptional
      ? `${RERUNS_PER_FILE_MAX} differences of this file were reduced before`
      : this.explainNotReproduced(plan)
    this.findings.reportAsSeen(
      trial,
      from,
      `${found.mismatch.summary}; seen ${where} of ${from.workload}, not reduced, because ${because}`,
    )
  }

  /**
   * Reruns a mismatch on clean schemas, after the earlier statements that it may depend on. If it
   * does not reproduce, it is reported unreduced. Returns a reason if the mismatch is inconclusive.
   */
  async investigateMismatch(one: PlacedMismatch, evidence: Evidence): Promise<string | undefined> {
    const { from, log } = this.context
    const { plan } = evidence
    const { stepIndex = -1 } = one.mismatch
    const step = plan.steps[stepIndex] as Step
    const byItself = buildMismatchTrial(one, evidence, { ...plan, steps: [step] })
    if (this.findings.recognises(byItself, from)) return undefined
    const plans = [...generateDependencySlices(plan.steps.slice(0, stepIndex + 1))]
      .filter((steps, at, all) => steps.length !== all[at - 1]?.length)
      .flatMap((steps) => normalizePlan({ ...plan, steps }) ?? [])
    const most = plans.at(-1) ?? byItself.evidence.plan
    const report = (because: string) => {
      const observed = `${one.mismatch.summary}; seen at line ${log.line} of ${from.workload}, not reduced, because ${because}`
      this.findings.reportAsSeen(buildMismatchTrial(one, evidence, most), from, observed)
      this.findings.recognises(byItself, from)
    }
    if (this.rerunCount >= RERUNS_PER_FILE_MAX) {
      report(`${RERUNS_PER_FILE_MAX} differences of this file were reduced before`)
      return undefined
    }
    this.rerunCount += 1
    try {
      log.doubt = undefined
      for (const again of plans) {
        const isSame = (other: PlacedMismatch) =>
          isSamePlace(one, other) && again.steps[other.mismatch.stepIndex ?? -1] === step
        const rerun = await this.reproduces(again, isSame)
        if (!rerun) continue
        settleByRerun(one, rerun, isSame)
        return this.findings.recognises(byItself, from) ? undefined : log.doubt
      }
    } catch (error) {
      if (isCutShort(error) && !this.findings.recognises(byItself, from))
        report('the run ended before it was run again')
      throw error
    }
    report(this.explainNotReproduced(most))
    return undefined
  }

  /**
   * Runs a plan on clean schemas. If it reproduces the wanted mismatch, triages all of its
   * mismatches and returns the trial.
   */
  private async reproduces(
    plan: Plan,
    isWanted: (found: PlacedMismatch) => boolean,
  ): Promise<Trial | undefined> {
    const { sides, investigation, from } = this.context
    const tried = await tryPlan(plan, sides, investigation.oracles, investigation.settings)
    if (!listPlacedMismatches(tried).some(isWanted)) return undefined
    const trial = this.context.observations.add(tried, from, 'experiment')
    await this.findings.consider(trial, from)
    await this.findings.drain()
    return trial
  }

  /** A window's results are large, and a file that has failed needs no further excuses for them. */
  release({ execution }: Trial): void {
    if (this.findings.count > 0) execution?.release()
  }

  /** Whether a later oracle's mismatch needs no triage: the file has failed, or its statement has an excuse. */
  followsFromOther(one: PlacedMismatch, all: readonly PlacedMismatch[]): boolean {
    const own = getObservation(one.mismatch)
    const cause = all
      .filter(({ mismatch }) => mismatch.stepIndex === one.mismatch.stepIndex)
      .map(({ mismatch }) => getObservation(mismatch))
      .find((other) => other?.excuse)
    if (own && cause)
      excuseObservation(own, { reason: 'follows', evidence: 'it is in the same statement' }, cause)
    return own?.excuse !== undefined || this.findings.count > 0
  }

  private explainNotReproduced({ steps }: Plan): string {
    const reason = `it did not reproduce after the ${pluralize(steps.length - 1, 'statement')} that it depends on`
    return this.earlier.isCut ? `${reason}, and earlier ones are no longer available` : reason
  }
}

/** The triage of a rerun stands for the mismatch that it has reproduced. */
function settleByRerun(
  { mismatch }: PlacedMismatch,
  rerun: Trial,
  isSame: (other: PlacedMismatch) => boolean,
): void {
  const own = getObservation(mismatch)
  const same = listPlacedMismatches(rerun)
    .filter(isSame)
    .map((one) => getObservation(one.mismatch))
  if (own && same.every((one) => one?.excuse))
    excuseObservation(own, { reason: 'follows', evidence: 'a rerun has reproduced it' }, same[0])
}

function buildMismatchTrial(
  { oracle, mismatch }: JudgedMismatch,
  evidence: Evidence,
  plan: Plan,
): Trial {
  const verdict = { ...mismatch, stepIndex: plan.steps.length - 1, others: undefined }
  return { evidence: restrictEvidence(evidence, plan), verdicts: [{ oracle, verdict }] }
}
