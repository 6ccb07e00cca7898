import type { CaseId, Plan } from '../core/plan.js'
import type { Trial } from '../execute/both-sides/trial.js'
import { buildNextPart } from '../triage/confirm/rest-of-case.js'
import type { Findings } from '../triage/findings.js'
import type { SupportedTrials } from './refusals/supported-trials.js'

/** The maximum number of parts per case. Each further part resumes after a mismatch that masks the later steps. */
export const PARTS_MAX = 8
/** Beyond this number, the largest case is dropped. */
const WAITING_MAX = 500

interface WaitingPart {
  readonly id: CaseId
  readonly plan: Plan
  readonly parts: number
}

/** The cases whose later steps a mismatch or a rejection masks. Triage reruns them, smallest first, if it has time. */
export class MaskedSteps {
  private readonly waiting: WaitingPart[] = []
  private dropped = 0

  constructor(
    private readonly findings: Findings,
    private readonly createTrials: (id: CaseId) => SupportedTrials,
    private readonly onRerun: (id: CaseId, trial: Trial) => void,
  ) {}

  get waitingCount(): number {
    return this.waiting.length
  }

  /** The number of cases whose masked steps have not been tested. */
  get untestedCount(): number {
    return this.waiting.length + this.dropped
  }

  add(id: CaseId, plan: Plan | undefined, parts = 1): void {
    if (!plan) return
    if (parts >= PARTS_MAX) this.dropped += 1
    else this.waiting.push({ id, plan, parts })
    this.waiting.sort((one, other) => one.plan.steps.length - other.plan.steps.length)
    this.dropped += this.waiting.splice(WAITING_MAX).length
  }

  /** Returns false if no case waits. Throws TargetLost and Interrupted. */
  async runNext(): Promise<boolean> {
    const { findings, waiting } = this
    const [next] = waiting
    if (!next) return false
    await findings.clock.charge(async () => {
      findings.begin(next.id)
      const { trial, postponed } = await this.createTrials(next.id).run(next.plan)
      const judged = await findings.consider(trial, next.id, true)
      this.onRerun(next.id, judged.trial)
      waiting.shift()
      this.add(next.id, postponed ?? buildNextPart(judged)?.plan, next.parts + 1)
    })
    return true
  }
}
