import { clipLine } from '../core/clip.js'
import type { CaseId } from '../core/plan.js'
import type { Oracle } from '../core/verdict.js'
import { findFirstMismatch, type Trial } from '../execute/both-sides/trial.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import type { EventBody } from '../report/events.js'
import { skeleton } from '../sql/skeleton.js'
import { formatStepText } from '../triage/explain/steps-shown.js'
import { isCanaryCaught } from './canary.js'
import { listLossIncidents } from './events/indeterminate-events.js'
import type { SupportedTrial } from './refusals/supported-trials.js'
import { findBrokenExpectation } from './vacuous-agreement.js'

const STATEMENT_SHOWN_MAX = 200

interface RemarkSettings {
  readonly oracles: readonly Oracle[]
  readonly ownWorkloads?: ReadonlySet<string>
}

/**
 * Reports observations other than verdicts: new features, incidents, workload mistakes and the
 * canary. Most are reported only once.
 */
export class CaseRemarks {
  private readonly features = new Set<string>()
  /** The skeletons of the statements already reported as workload mistakes. */
  private readonly mistakes = new Set<string>()
  private canarySent = false

  constructor(
    private readonly sides: Sides,
    private readonly options: RemarkSettings,
    private readonly emit: (event: EventBody) => void,
  ) {}

  /** Returns the features that no earlier case had. */
  tell(id: CaseId, { trial, refused }: SupportedTrial): readonly string[] {
    const newFeatures = trial.evidence.plan.features.filter((one) => !this.features.has(one))
    for (const feature of newFeatures) this.features.add(feature)
    this.reportLosses(id, trial)
    if (refused.length === 0) this.reportWorkloadMistake(id, trial)
    this.sendCanary(id, trial)
    return newFeatures
  }

  private reportLosses(id: CaseId, trial: Trial): void {
    const where = `${id.workload} #${id.index}`
    for (const incident of listLossIncidents(trial, this.sides, where)) this.emit(incident)
  }

  /**
   * Reports a statement in a user's workload that is expected to succeed but fails on both sides,
   * once per skeleton.
   */
  private reportWorkloadMistake({ workload, index }: CaseId, trial: Trial): void {
    const broken = this.options.ownWorkloads?.has(workload)
      ? findBrokenExpectation(trial)
      : undefined
    const step = trial.evidence.plan.steps[broken?.stepIndex ?? -1]
    if (!broken || step?.kind !== 'statement') return
    const key = skeleton(step.statement.sql)
    if (this.mistakes.has(key)) return
    this.mistakes.add(key)
    const because = `${broken.because}; the statement was ${clipLine(formatStepText(step), STATEMENT_SHOWN_MAX)}`
    this.emit({ type: 'case-not-run', workload, index, because, isLeftOut: false })
  }

  /** Sends one canary in each run: in the first case that agrees and has a row that can be removed. */
  private sendCanary(id: CaseId, trial: Trial): void {
    if (this.canarySent || findFirstMismatch(trial)) return
    const caught = isCanaryCaught(trial.evidence, this.options.oracles, this.sides.profile)
    if (caught === undefined) return
    this.canarySent = true
    this.emit({ type: 'canary', workload: id.workload, index: id.index, caught })
  }
}
