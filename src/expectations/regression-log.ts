import type { EventBody } from '../report/events.js'
import { buildCaseFinishedEvent } from '../runner/events/case-events.js'
import { describeCheckedCase } from './case-event.js'
import type { CaseVerdict } from './check-case.js'
import { formatCheckId } from './checks/check-result.js'
import { isRegression } from './compare.js'
import type { CheckContext } from './run-checks.js'
import type { RecordedCase } from './suite/suite-folder.js'
import { RegressionGroups } from './triage/regression-groups.js'
import { reportRegressions } from './triage/report-regressions.js'
import { listSymptoms } from './triage/symptom.js'

/** Logs the verdict of each case as soon as it is known, and keeps what triage needs afterwards. */
export class RegressionLog {
  private readonly groups = new RegressionGroups()
  private readonly oldSymptoms = new Set<string>()

  constructor(
    private readonly context: CheckContext,
    private readonly emit: (event: EventBody) => void,
  ) {}

  get groupCount(): number {
    return this.groups.list().length
  }

  add(
    recorded: RecordedCase,
    verdict: CaseVerdict,
    details: Partial<Parameters<typeof buildCaseFinishedEvent>[2]> & { readonly elapsedMs: number },
  ): void {
    const { id, plan } = recorded
    const hashed = { plan, profile: this.context.sides.profile }
    this.emit(describeCheckedCase(recorded, verdict))
    this.emit(
      buildCaseFinishedEvent(id, verdict.run.trial, {
        newFeatures: [],
        mayFail: true,
        hashed,
        ...details,
      }),
    )
    this.groups.add(recorded, verdict)
    const regressed = new Set(verdict.changes.filter(isRegression).map(formatCheckId))
    for (const [key, result] of verdict.run.results)
      if (!regressed.has(key))
        for (const symptom of listSymptoms(result, plan)) this.oldSymptoms.add(symptom)
  }

  /** Reduces and reports the regressions, and returns their ids. This cannot change the verdict. */
  triage(baseline?: CheckContext): Promise<ReadonlySet<string>> {
    const old = { symptoms: this.oldSymptoms, baseline }
    return reportRegressions(this.groups.list(), { ...this.context, old }, this.emit)
  }
}
