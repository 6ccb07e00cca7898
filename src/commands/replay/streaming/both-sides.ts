import { printInputSql } from '../../../cases/import/lost/lost-statement.js'
import { compareWithoutAsking } from '../../../compare/determined/whole-nondeterminism.js'
import { TargetLost } from '../../../core/errors.js'
import type { Evidence, History, StepRecord } from '../../../core/history.js'
import { LIMITATION } from '../../../core/input.js'
import { isSuccess, type Outcome } from '../../../core/outcome.js'
import { type Plan, type SessionSpec, type Step, statementAt } from '../../../core/plan.js'
import type { Target } from '../../../core/target.js'
import type { Oracle } from '../../../core/verdict.js'
import { type AllowedRowsFinder, LookupAborted } from '../../../execute/allowed-rows.js'
import { followChoices } from '../../../execute/both-sides/follow-choices.js'
import { buildExecutionOptions, type OneSide } from '../../../execute/both-sides/one-side.js'
import { hasCrashed, WITHHELD_REASON } from '../../../execute/both-sides/reference-crash.js'
import type { Sides, TrialSettings } from '../../../execute/both-sides/trial-settings.js'
import { WindowExecution } from '../../../execute/window-execution.js'
import { changesNothing } from '../../../sql/effects.js'
import { mayFailOnRow } from '../../../sql/row-errors.js'

/** The number of steps sent between checks of the total result size. */
const CHUNK_STEPS = 100
/** A window ends early once its results exceed this many characters. */
const RESULTS_LENGTH_MAX = 64 * 1024 * 1024

export class BothSides {
  /** It lasts for the whole file, because a cursor may span several chunks. */
  private allowedRows: AllowedRowsFinder | undefined

  private constructor(
    private readonly reference: WindowExecution,
    private readonly subject: WindowExecution,
    private readonly sides: Sides,
    private readonly common: Omit<OneSide, 'profile'>,
    private readonly oracles: readonly Oracle[],
  ) {}

  static async open(
    sides: Sides,
    settings: TrialSettings,
    oracles: readonly Oracle[],
  ): Promise<BothSides> {
    const scope = { ...settings.nextScope(), turn: 0 }
    const reference = await WindowExecution.open(sides.reference, scope)
    try {
      const subject = await WindowExecution.open(sides.subject, scope)
      return new BothSides(
        reference,
        subject,
        sides,
        { scope, settings, oracles: [] },
        oracles.filter((one) => one.judgeEachStep),
      )
    } catch (error) {
      await reference.close()
      throw error
    }
  }

  /**
   * Runs steps on both sides, and stops early if the results are large. Throws TargetLost and
   * Interrupted.
   */
  async run(steps: readonly Step[], sessions: readonly SessionSpec[]): Promise<Evidence> {
    const records: { reference: StepRecord[]; subject: StepRecord[] } = {
      reference: [],
      subject: [],
    }
    let [done, length] = [0, 0]
    while (done < steps.length && length < RESULTS_LENGTH_MAX) {
      // The reference stops after a query that chooses rows, so that it can run it with other orders.
      const choosing = steps.slice(done, done + CHUNK_STEPS).findIndex(choosesRows)
      const end = findSplitPoint(steps, done + (choosing + 1 || CHUNK_STEPS))
      const plan: Plan = { sessions, steps: steps.slice(done, end), features: [] }
      for (const [side, added] of await this.runChunk(plan))
        for (const one of added) {
          records[side].push({ ...one, stepIndex: one.stepIndex + done })
          length += sumCellLengths(one.outcomes)
        }
      done = end
    }
    const { reference, subject } = this.sides
    return {
      plan: { sessions, steps: steps.slice(0, done), features: [] },
      reference: { target: reference.facts, records: records.reference, state: [] },
      subject: { target: subject.facts, records: records.subject, state: [] },
    }
  }

  private async runChunk(plan: Plan) {
    const { reference, subject } = this.sides
    const onReference = this.runOnReference(plan)
    const screened = subject.crashScreen && {
      target: reference.facts,
      records: await onReference,
      state: [],
    }
    // A readable state proves that the reference survived an internal error in the last step.
    if (
      screened &&
      hasCrashed(screened) &&
      hasCrashed({ ...screened, state: await this.reference.state() })
    )
      throw new TargetLost(reference.facts.name, WITHHELD_REASON)
    const running = [
      onReference,
      this.subject.run(
        plan,
        buildExecutionOptions(plan, subject, { ...this.common, profile: undefined, screened }),
      ),
    ] as const
    await Promise.allSettled(running) // Let both sides finish before throwing.
    const [expected, actual] = [await running[0], await running[1]]
    return [
      ['reference', await this.followLastQuery(plan, expected, actual)],
      ['subject', actual],
    ] as const
  }

  /** If the last step chooses rows, looks for the subject's choice in the reference's current state. */
  private async followLastQuery(
    whole: Plan,
    expected: readonly StepRecord[],
    actual: readonly StepRecord[],
  ): Promise<readonly StepRecord[]> {
    const stepIndex = whole.steps.length - 1
    const [step, left, right] = [whole.steps[stepIndex], expected[stepIndex], actual[stepIndex]]
    if (!choosesRows(step) || !left || !right || !left.outcomes.every(isSuccess)) return expected
    const { reference, subject, profile } = this.sides
    const toHistory = ({ facts }: Target, records: readonly StepRecord[]): History => ({
      target: facts,
      records: records.map((one) => ({ ...one, stepIndex: 0 })),
      state: [],
    })
    // An error at run time would abort the file's transaction.
    const isIdle = left.status === 'I'
    if (!isIdle && mayFailOnRow(step.statement.sql)) return expected
    const run = async (plan: Plan): Promise<History> => {
      const sql = statementAt(plan, 0)?.sql ?? ''
      const isSafe = isIdle || !/\berror\(/.test(sql)
      const records = isSafe ? await this.runOnReference(plan, true) : []
      if (records.some(({ status }) => status !== left.status)) this.stopAtAbort(sql)
      return toHistory(reference, records)
    }
    const plan = { ...whole, steps: [step] }
    const given = {
      plan,
      reference: toHistory(reference, [left]),
      subject: toHistory(subject, [right]),
    }
    const followed = await followChoices(given, { profile, oracles: this.oracles, run })
    const [record] = followed.reference.records
    if (!record || !followed.choices || followed.unrepeated) return expected
    return expected.with(stepIndex, { ...record, stepIndex, isOrderSettled: true })
  }

  /** A streamed file cannot start again, so a helper query must not abort one of its transactions. */
  private async runOnReference(plan: Plan, isExperiment = false): Promise<readonly StepRecord[]> {
    const { reference, profile } = this.sides
    const execution = buildExecutionOptions(plan, reference, { ...this.common, profile })
    this.allowedRows ??= execution.allowedRows
    // A chunk without lookups may change the tables unnoticed.
    if (!execution.allowedRows) this.allowedRows?.forgetRows()
    try {
      return await this.reference.run(plan, {
        ...execution,
        ...(isExperiment && { everyErrorFailsTransaction: false }),
        allowedRows: execution.allowedRows && this.allowedRows,
        mayAskInTransaction: (sql) => !mayFailOnRow(sql),
      })
    } catch (error) {
      if (!(error instanceof LookupAborted)) throw error
      return this.stopAtAbort(error.sql)
    }
  }

  private stopAtAbort(sql: string): never {
    const reason = `${printInputSql(sql)} fails without its LIMIT, which has aborted a transaction ${LIMITATION}`
    throw new TargetLost(this.sides.reference.facts.name, reason)
  }

  async reopen(session: string): Promise<void> {
    const { timeoutMs, signal } = this.common.settings
    const sides = [this.reference, this.subject]
    await Promise.all(sides.map((side) => side.reopen(session, { timeoutMs, signal })))
  }

  async closeSessions(): Promise<void> {
    await Promise.all([this.reference.closeSessions(), this.subject.closeSessions()])
  }

  async state(tables?: readonly string[]): Promise<Pick<Evidence, 'reference' | 'subject'>> {
    const [reference, subject] = await Promise.all([
      this.reference.state(tables),
      this.subject.state(tables),
    ])
    return {
      reference: { target: this.sides.reference.facts, records: [], state: reference },
      subject: {
        target: this.sides.subject.facts,
        records: [],
        state: subject,
        writes: this.subject.writes,
      },
    }
  }

  async close(): Promise<void> {
    await Promise.all([this.reference.close(), this.subject.close()])
  }
}

/**
 * Returns the first index from `at` on where the steps can be split. A `waits` step must stay with
 * the step before it.
 */
export function findSplitPoint(steps: readonly Step[], at: number): number {
  let end = at
  for (let step = steps[end]; step?.kind === 'statement' && step.statement.waits; step = steps[end])
    end += 1
  return Math.min(end, steps.length)
}

function choosesRows(step: Step | undefined): step is Extract<Step, { kind: 'statement' }> {
  if (step?.kind !== 'statement') return false
  const { sql, waits } = step.statement
  return !waits && compareWithoutAsking(sql) !== undefined && changesNothing(sql)
}

function sumCellLengths(outcomes: readonly Outcome[]): number {
  let length = 0
  for (const outcome of outcomes) {
    if (outcome.kind !== 'rows') continue
    for (const row of outcome.rows) for (const cell of row) length += cell?.length ?? 0
  }
  return length
}
