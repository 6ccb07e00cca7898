import type { StaleReply, StepRecord } from '../core/history.js'
import type { Outcome, Reply } from '../core/outcome.js'
import type { Session } from '../core/target.js'
import { saysNotSupported } from '../sql/unsupported.js'
import type { OpenSessions } from './open-sessions.js'

/** What the reference says about a step's reply. */
export interface ReplyJudge {
  isExpected(stepIndex: number, reply: Reply): boolean
  /** What the last record has committed. */
  findCommitted(records: readonly StepRecord[]): StaleReply['tainted']
  /** Finds the latest writes, from `firstUnseen` on, without which the last record's step gets its reply. */
  findUnseen(records: readonly StepRecord[], firstUnseen: number): Promise<StaleReply['unseen']>
}

/**
 * Lets an execution send its steps without waiting for earlier writes, for as long as all replies are
 * the expected ones. Any other reply is examined at once, before a later step can overwrite anything.
 */
export class StaleReplies {
  found: StaleReply | undefined
  private hasDeparted = false
  /** The writes before this step were seen on the node. */
  private firstUnseen = 0

  constructor(private readonly judge: ReplyJudge | undefined) {}

  maySkipWait(session: Session | undefined): boolean {
    return this.judge !== undefined && session?.lag !== undefined && !this.hasDeparted
  }

  /** Returns whether a reply is stale. The execution must then end without it. */
  async examine(
    record: StepRecord,
    earlier: readonly StepRecord[],
    sessions: OpenSessions,
  ): Promise<boolean> {
    const { judge } = this
    const lag = sessions.get(record.session)?.session.lag
    if (!judge || !lag) return false
    // A transaction that began earlier may still lack writes that have been seen since.
    if (!lag.mayBeStale && sessions.areIdle && record.outcomes.length > 0)
      this.firstUnseen = record.stepIndex
    if (!lag.mayBeStale || judge.isExpected(record.stepIndex, record)) return false
    this.hasDeparted = true
    if (record.rejection || record.outcomes.some(hasOtherCause)) return false
    const arrival = await lag.catchUp()
    if (arrival === 'missing') return false
    const records = [...earlier, record]
    const unseen = await judge.findUnseen(records, this.firstUnseen)
    // A short lag may have ended before anyone could look.
    if (arrival === 'prompt' && !unseen) return false
    lag.distrust()
    const tainted = arrival === 'late' ? judge.findCommitted(records) : undefined
    this.found = { record, unseen, tainted }
    return true
  }
}

function hasOtherCause(outcome: Outcome): boolean {
  return outcome.kind === 'unknown' || (outcome.kind === 'error' && saysNotSupported(outcome))
}
