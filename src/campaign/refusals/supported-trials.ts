import { unanswered } from '../../findings/unanswered.js'
import type { StepRecord } from '../../model/history.js'
import { isSuccess } from '../../model/outcome.js'
import type { Plan } from '../../model/plan.js'
import type { Oracle } from '../../model/verdict.js'
import type { CountedReason } from '../../report/events.js'
import type { Grammar } from '../../sql/peg/grammar.js'
import { statementKind } from '../../sql/statement-kind.js'
import { isAbsent } from '../../targets/absent.js'
import {
  execute,
  judged,
  mismatchesOf,
  type Sides,
  type Trial,
  type TrialSettings,
  tryPlan,
} from '../../trial/trial.js'
import { isCleanRefusalAt, isRefusedAt, type Refusals } from './refusals.js'
import type { StoredTypes } from './stored-types.js'

/** How often a case is run again at most, each time without the statements that were refused. */
const AGAIN_MAX = 12

export interface TrialContext {
  readonly sides: Sides
  readonly oracles: readonly Oracle[]
  readonly settings: TrialSettings
  /** What the endpoint refuses. Undefined where the profile is complete, so that every other refusal is a finding. */
  readonly refusals: Refusals | undefined
  /** DuckDB's grammar, which is needed to remove columns from a case. */
  readonly grammar?: () => Promise<Grammar | undefined>
  /** Repeats an action that failed because a target was lost, once the target is reachable again. */
  readonly untilReached: <T>(act: () => Promise<T>) => Promise<T>
}

/** A trial of the part of a plan that the endpoint accepts, and what was changed for that. */
export interface SupportedTrial {
  readonly trial: Trial
  /**
   * `refused`: columns and statements that were left out. `simplified`: statements that were sent as simple queries.
   */
  readonly refused: readonly CountedReason[]
  readonly simplified: readonly CountedReason[]
  /** Earlier attempts in which an answer did not come. A hang may come and go, so the last attempt may not have it. */
  readonly hung: readonly Trial[]
}

/** Runs cases without the parts that an unknown endpoint refuses, so that the rest of each case is judged. */
export class SupportedTrials {
  constructor(private readonly running: TrialContext) {}

  async run(asPlanned: Plan): Promise<SupportedTrial> {
    const { refusals } = this.running
    const [refused, simplified, hung]: [CountedReason[], CountedReason[], Trial[]] = [[], [], []]
    if (!refusals) return { trial: await this.tryOnce(asPlanned), refused, simplified, hung }
    let plan = asPlanned
    for (let again = 0; ; again += 1) {
      const stored = await this.withStoredColumns(plan)
      plan = stored.plan
      refused.push(...stored.because.map((because) => ({ what: 'column', because, count: 1 })))
      const supported = refusals.supportedPart(plan, await this.answersOfReference(plan))
      refused.push(...supported.refused.map((one) => ({ what: 'statement', ...one })))
      simplified.push(...supported.simplified.map((one) => ({ what: 'statement', ...one })))
      plan = supported.plan
      const trial = await this.tryOnce(plan)
      const isLearned =
        again < AGAIN_MAX && ((await this.learnTypes(trial)) || refusals.learn(trial))
      if (!isLearned) return { trial, refused, simplified, hung }
      hung.push(...onlyHangs(trial, this.running.sides))
    }
  }

  private async withStoredColumns(plan: Plan): Promise<ReturnType<StoredTypes['supportedPart']>> {
    const types = this.running.refusals?.stored
    const grammar = types?.all.length ? await this.running.grammar?.() : undefined
    return grammar && types ? types.supportedPart(plan, grammar) : { plan, because: [] }
  }

  /**
   * Finds the first table that only the subject could not create or fill, and learns which column types caused that.
   */
  private async learnTypes({ evidence }: Trial): Promise<boolean> {
    const { refusals, sides, settings } = this.running
    const { plan } = evidence
    const stepIndex = [...plan.steps.keys()].find((index) => isRefusedAt(evidence, index))
    const step = plan.steps[stepIndex ?? -1]
    if (stepIndex === undefined || step?.kind !== 'statement') return false
    if (!isCleanRefusalAt(evidence, stepIndex)) return false
    if (evidence.concurrent || !/^(?:CREATE TABLE|INSERT)$/.test(statementKind(step.statement.sql)))
      return false
    const grammar = await this.running.grammar?.()
    if (!refusals || !grammar) return false
    const quiet = { ...settings, onLost: undefined, onCut: undefined }
    return refusals.stored.learn({ plan, stepIndex, grammar }, async (alone) => {
      const trial = await this.running.untilReached(() => tryPlan(alone, sides, [], quiet))
      if (alone.steps.some((_, index) => isRefusedAt(trial.evidence, index))) return true
      const answers = trial.evidence.subject.records.flatMap(({ outcomes }) => outcomes)
      return answers.every(isSuccess) ? false : undefined
    })
  }

  private tryOnce(plan: Plan): Promise<Trial> {
    const { sides, oracles, settings, untilReached } = this.running
    return untilReached(() => tryPlan(plan, sides, oracles, settings))
  }

  /** Executes the plan on the reference to learn the types of its results, which only the reference knows. */
  private async answersOfReference(plan: Plan): Promise<readonly StepRecord[]> {
    const { sides, settings, refusals } = this.running
    if (!refusals?.dependsOnResultTypes || plan.clients || isAbsent(sides.reference.facts)) {
      return []
    }
    const side = { settings, oracles: [], profile: sides.profile }
    return (await execute(plan, sides.reference, side)).records
  }
}

/** A trial without its refusals, which are no findings; nothing where every answer came in time. */
function onlyHangs({ evidence }: Trial, sides: Sides): readonly Trial[] {
  const trial = judged(evidence, sides, [unanswered])
  return mismatchesOf(trial).some(({ mismatch }) => mismatch.mismatch === 'hang') ? [trial] : []
}
