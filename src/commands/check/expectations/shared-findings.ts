import type { CaseId } from '../../../core/plan.js'
import type { Sides } from '../../../execute/both-sides/trial-settings.js'
import type { EventBody } from '../../../report/events.js'
import { listCaseDifferences } from '../../../triage/group/differences.js'
import { buildFindingEvents } from '../../../triage/group/finding-events.js'
import { buildUnreduced } from '../../../triage/group/unreduced.js'
import { computeResultsId } from '../../../triage/key/exact.js'
import type { CaseVerdict } from './compare-run.js'

/** The mismatches that the baseline has too. They do not fail the run, so each symptom gets one unreduced example. */
export class SharedFindings {
  private readonly bySymptom = new Map<string, { id: string; events: EventBody[] }>()

  constructor(
    private readonly sides: Sides,
    private readonly baselineName: string,
  ) {}

  add(from: CaseId, { run: { trial }, changes }: CaseVerdict): void {
    const { sides } = this
    const { workload, index } = from
    const changedSteps = new Set(
      changes.flatMap(({ result }) => (result?.failure ? [result.stepIndex] : [])),
    )
    for (const difference of listCaseDifferences(trial, sides.profile).all) {
      if (changedSteps.has(difference.mismatch.stepIndex)) continue
      const { oracle, kind, shows, edge } = difference.key
      const symptom = JSON.stringify([oracle, kind, shows, edge])
      const answers = computeResultsId(trial.evidence, difference.mismatch)
      const earlier = this.bySymptom.get(symptom)
      if (earlier) {
        earlier.events.push({ type: 'finding-seen', id: earlier.id, workload, index, answers })
        continue
      }
      const observed = `the same checks fail on ${this.baselineName}`
      const finding = buildUnreduced({ trial, difference }, { sides, from, observed })
      const attribution = {
        blame: 'baseline',
        sentence: `baseline: ${observed}`,
        votes: [],
      } as const
      const where = { workload, index, answers, types: sides.profile.types }
      const name = `B${this.bySymptom.size + 1} ${workload} ${index}`
      const events = [...buildFindingEvents({ ...finding, attribution }, name, where)]
      this.bySymptom.set(symptom, { id: finding.id, events })
    }
  }

  /** A regression can have the same fingerprint as an old bug. The report must show the regression. */
  listEvents(regressionIds: ReadonlySet<string>): EventBody[] {
    return [...this.bySymptom.values()].flatMap(({ id, events }) =>
      regressionIds.has(id) ? [] : events,
    )
  }
}
