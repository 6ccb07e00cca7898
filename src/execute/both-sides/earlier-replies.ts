import { compareOutcomes } from '../../compare/compare-outcomes.js'
import { determinedBy } from '../../compare/determined/determine.js'
import { findTransactionSteps, type History, type StepRecord } from '../../core/history.js'
import { isSuccess, type Reply } from '../../core/outcome.js'
import { type Plan, statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { isRead } from '../../sql/statement-kind.js'
import type { ReplyJudge } from '../stale-replies.js'

/** A lag that has ended one round trip later hides only the last few commits. */
const HIDDEN_COMMITS_MAX = 3

/** Judges a server's replies by the reference's history of the same plan. */
export class EarlierReplies implements ReplyJudge {
  constructor(
    private readonly plan: Plan,
    private readonly reference: History,
    private readonly profile: Profile,
    private readonly runReference: (plan: Plan) => Promise<History>,
  ) {}

  isExpected(stepIndex: number, reply: Reply): boolean {
    const expected = this.reference.records[stepIndex]
    return reply.status === expected?.status && this.isAlike(stepIndex, expected, reply)
  }

  async isEarlier(records: readonly StepRecord[]): Promise<boolean> {
    const { plan } = this
    const last = records.at(-1) as StepRecord
    // A transaction sees the data as it was at its start.
    const own = findTransactionSteps({ ...this.reference, records }, last.stepIndex)
    const moved = own.length > 0 ? own : [last.stepIndex]
    const commits = records.filter((one) => !moved.includes(one.stepIndex) && this.mayCommit(one))
    for (const commit of commits.slice(-HIDDEN_COMMITS_MAX).reverse()) {
      const hidden = findTransactionSteps(this.reference, commit.stepIndex)
      const isKept = (at: number): boolean =>
        at < commit.stepIndex && !hidden.includes(at) && !moved.includes(at)
      const steps = [...plan.steps.keys().filter(isKept), ...moved].flatMap(
        (at) => plan.steps[at] ?? [],
      )
      const earlier = await this.runReference({ ...plan, steps })
      if (this.isAlike(last.stepIndex, earlier.records.at(-1), last)) return true
    }
    return false
  }

  /** Whether another execution has an unexpected reply at the same step. */
  isRepeated({ stepIndex }: StepRecord, { records }: History): boolean {
    const again = records[stepIndex]
    return again !== undefined && !this.isExpected(stepIndex, again)
  }

  mayCommit({ stepIndex, status, outcomes }: StepRecord): boolean {
    const sent = statementAt(this.plan, stepIndex)
    return sent !== undefined && status === 'I' && !isRead(sent.sql) && outcomes.some(isSuccess)
  }

  private isAlike(stepIndex: number, expected: Reply | undefined, { outcomes }: Reply): boolean {
    const { profile } = this
    const sent = statementAt(this.plan, stepIndex)
    if (!sent) return true
    if (expected?.outcomes.length !== outcomes.length) return false
    return expected.outcomes.every((right, at) => {
      const comparison = determinedBy(sent, right, profile.unstable)
      const { kind } = compareOutcomes(right, outcomes[at], { comparison, profile })
      return kind === 'same' || kind === 'ignored'
    })
  }
}
