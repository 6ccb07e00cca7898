import { differencesIn } from '../../findings/differences.js'
import { findingEvents } from '../../findings/finding-events.js'
import { answersId } from '../../findings/identity/answers-id.js'
import { buildUnreduced } from '../../findings/unreduced.js'
import type { CaseId } from '../../model/plan.js'
import type { EventBody } from '../../report/events.js'
import type { Sides } from '../../trial/trial.js'
import type { CaseVerdict } from '../check-case.js'

/** The mismatches that the baseline has too. They are reported unreduced, and do not fail the run. */
export class SharedFindings {
  private readonly events = new Map<string, EventBody[]>()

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
    for (const difference of differencesIn(trial, sides.profile).all) {
      if (changedSteps.has(difference.mismatch.stepIndex)) continue
      const observed = `the same checks fail on ${this.baselineName}`
      const finding = buildUnreduced({ trial, difference }, { sides, from, observed })
      const { id } = finding
      const answers = answersId(trial.evidence, difference.mismatch)
      const earlier = this.events.get(id)
      if (earlier) {
        earlier.push({ type: 'finding-seen', id, workload, index, answers })
        continue
      }
      const attribution = {
        blame: 'baseline',
        sentence: `baseline: ${observed}`,
        votes: [],
      } as const
      const where = { workload, index, answers, types: sides.profile.types }
      this.events.set(id, [...findingEvents({ ...finding, attribution }, `B ${id}`, where)])
    }
  }

  /** A regression can have the same fingerprint as an old bug. The report must show the regression. */
  listEvents(regressionIds: ReadonlySet<string>): EventBody[] {
    return [...this.events].flatMap(([id, events]) => (regressionIds.has(id) ? [] : events))
  }
}
