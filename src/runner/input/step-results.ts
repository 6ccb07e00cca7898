import { comparisonAt } from '../../compare/unrepeated.js'
import { clipLine } from '../../core/clip.js'
import type { GapReason } from '../../core/gap.js'
import type { Evidence } from '../../core/history.js'
import { type InputStatus, LIMITATION } from '../../core/input.js'
import { RESULT_TOO_LARGE } from '../../core/limits.js'
import { isOversized } from '../../core/outcome.js'
import { type Plan, type Step, statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { IN_PROCESS } from '../../core/target.js'
import type { SkipReason } from '../../execute/both-sides/step-skip-reason.js'
import { isAbsent } from '../../targets/absent.js'
import type { KnownDifferences } from '../../triage/excuse/known/known-differences.js'
import { describeKnownSkips } from '../../triage/excuse/known/known-events.js'
import { NEVER_EXECUTED } from '../events/case-events.js'

export interface StepResult {
  readonly status: InputStatus
  readonly reason: string
  /** Set for a skip or failure that may leave the file without its point. */
  readonly gap?: GapReason
  /** The statement failed only because goldeneye rewrote it. */
  readonly isLimitation?: boolean
  /** The text that the subject got. */
  readonly sent?: string
  /** Why the subject got the translation in place of the original. */
  readonly rejection?: string
  /** The subject is known not to support the original. */
  readonly lacksOriginal?: boolean
  /** Why neither the rows of a query nor their number were compared. */
  readonly uncompared?: string
}

export const NOT_REACHED = 'was not reached, because the case ended early'
export const SERVER_REJECTED = 'the server rejected the original'
const ERROR_LENGTH_MAX = 300

/** The result of each step of a replay, collected over all runs of its case. */
export class StepResults {
  private readonly results = new WeakMap<Step, StepResult>()
  /** The step that was sent in place of a step of the file. */
  private readonly originals = new WeakMap<Step, Step>()
  private readonly rejections = new WeakMap<Step, string>()

  /** `fallback` is the skip reason of steps without a result. */
  constructor(private readonly fallback = NOT_REACHED) {}

  get(step: Step): StepResult {
    const result = this.results.get(step) ?? this.results.get(this.originals.get(step) ?? step)
    const rejection = this.rejections.get(step)
    if (!result) return { status: 'skipped', reason: this.fallback }
    if (rejection === undefined) return result
    return { ...result, rejection, lacksOriginal: rejection.startsWith(SERVER_REJECTED) }
  }

  /** Returns the step that was sent for a step of the file. */
  findSent(step: Step): Step {
    return this.originals.get(step) ?? step
  }

  /** Makes a step of the file share the result of the step that was sent for it. */
  replace(step: Step, sent: Step): void {
    this.originals.set(step, sent)
  }

  reject(step: Step, error: string): void {
    this.rejections.set(step, error)
  }

  skip(step: Step, reason: string, gap?: GapReason): void {
    this.results.set(step, { status: 'skipped', reason, gap })
  }

  blameRewriting(step: Step): void {
    const reason = `it works as written, but fails after goldeneye rewrites it ${LIMITATION}`
    this.results.set(step, { status: 'skipped', reason, isLimitation: true })
  }

  blameGuard(step: Step): void {
    const reason = `the reference parses it, but goldeneye's guard does not ${LIMITATION}`
    this.results.set(step, { status: 'skipped', reason, isLimitation: true })
  }

  /** Marks the queries that are skipped because of a known difference. */
  skipKnown(plan: Plan, known: KnownDifferences): void {
    const { kept, notSent } = known.withoutKnownReads(plan)
    if (notSent.length === 0) return
    const sent = new Set(kept)
    for (const step of plan.steps.filter((_, index) => !sent.has(index))) {
      const [own] = describeKnownSkips(known.withoutKnownReads({ ...plan, steps: [step] }).notSent)
      this.skip(step, own?.because ?? 'matches a known difference', 'known')
    }
  }

  /** `reasons` has the skipped steps by their index in the plan. */
  skipAll({ steps }: Plan, reasons: Readonly<Record<number, SkipReason>>): void {
    for (const [index, step] of steps.entries())
      if (reasons[index] !== undefined)
        this.skip(step, reasons[index].because, reasons[index].reason)
  }

  /** Records a run, which replaces earlier results. `sent` has the step that each record belongs to. */
  observe(
    evidence: Evidence,
    sent: readonly (Step | undefined)[] = (evidence.sentPlan ?? evidence.plan).steps,
  ): void {
    for (const [index, step] of sent.entries()) {
      const result = classifyStep(evidence, index)
      if (step && result) this.results.set(step, result)
    }
  }

  /** Marks the queries of a run whose results allow any rows, unless the case itself asks for that. */
  markUncompared(evidence: Evidence, profile: Profile): void {
    for (const [stepIndex, step] of evidence.plan.steps.entries()) {
      const result = this.results.get(step)
      const outcomes = evidence.reference.records[stepIndex]?.outcomes ?? []
      if (step.kind !== 'statement' || step.statement.compare || result?.status !== 'compared')
        continue
      const answers = outcomes.length
      const all = outcomes.flatMap(({ kind }, answer) =>
        kind === 'rows' ? comparisonAt(evidence, { stepIndex, answer, answers }, profile) : [],
      )
      if (all.length > 0 && all.every(({ rows }) => rows === 'columns' || rows === 'none'))
        this.results.set(step, { ...result, uncompared: all[0]?.because })
    }
  }

  /** Records a rerun without the step that ended the case, keeping the results that are already known. */
  observeRest(evidence: Evidence): void {
    for (const [index, step] of evidence.plan.steps.entries()) {
      const result = this.results.get(step) ?? classifyStep(evidence, index)
      if (result) this.results.set(step, result)
    }
  }
}

function classifyStep(evidence: Evidence, index: number): StepResult | undefined {
  const result = classifyOutcomes(evidence, index)
  const { sql, postgres = sql, isOriginal } = statementAt(evidence.plan, index) ?? {}
  const { duckdb, address } = evidence.subject.target
  const sent = isOriginal || !duckdb ? postgres : sql
  return result && { ...result, sent, lacksOriginal: address === IN_PROCESS }
}

function classifyOutcomes({ reference, subject }: Evidence, index: number): StepResult | undefined {
  const actual = subject.records[index]?.outcomes ?? []
  const expected = isAbsent(reference.target) ? actual : (reference.records[index]?.outcomes ?? [])
  if (actual.length === 0 || expected.length === 0) return undefined
  if (expected.some(isOversized)) return { status: 'skipped', reason: RESULT_TOO_LARGE }
  const [left, right] = [expected, actual].map((all) => all.find((one) => one.kind === 'error'))
  const unsent = [left, right].find((one) => one?.errorClass === 'not-sent')
  if (unsent) return { status: 'skipped', reason: unsent.message }
  if (!left || !right) return { status: 'compared', reason: '' }
  return {
    status: 'failed',
    ...(NEVER_EXECUTED.has(left.errorClass) && { gap: 'failed-on-both' }),
    reason: clipLine(left.message.trim().split('\n', 1)[0] ?? '', ERROR_LENGTH_MAX),
  }
}
