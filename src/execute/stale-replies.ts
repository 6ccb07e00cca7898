import type { StaleReply, StepRecord } from '../core/history.js'
import type { Reply } from '../core/outcome.js'
import type { Session } from '../core/target.js'

/** What the reference says about a step's reply. */
export interface ReplyJudge {
  isExpected(stepIndex: number, reply: Reply): boolean
  mayCommit(record: StepRecord): boolean
  /** Whether the last record has the reply that its step would have got before one of the latest commits. */
  isEarlier(records: readonly StepRecord[]): Promise<boolean>
}

/**
 * Lets an execution send its steps without waiting for earlier writes, for as long as all replies are
 * the expected ones. Any other reply is examined at once, before a later step can overwrite anything.
 */
export class StaleReplies {
  found: StaleReply | undefined
  private hasDeparted = false

  constructor(private readonly judge: ReplyJudge | undefined) {}

  maySkipWait(session: Session | undefined): boolean {
    return this.judge !== undefined && session?.lag !== undefined && !this.hasDeparted
  }

  /** Returns whether a reply is stale. The execution must then end without it. */
  async examine(
    record: StepRecord,
    earlier: readonly StepRecord[],
    session: Session | undefined,
  ): Promise<boolean> {
    const { judge } = this
    const lag = session?.lag
    if (!judge || !lag?.mayBeStale || judge.isExpected(record.stepIndex, record)) return false
    this.hasDeparted = true
    if (record.rejection || record.outcomes.some(({ kind }) => kind === 'unknown')) return false
    const arrival = await lag.catchUp()
    if (arrival === 'missing') return false
    // A short lag may have ended before anyone could look.
    if (arrival === 'prompt' && !(await judge.isEarlier([...earlier, record]))) return false
    lag.distrust()
    this.found = { record, isTainting: arrival === 'late' && judge.mayCommit(record) }
    return true
  }
}
