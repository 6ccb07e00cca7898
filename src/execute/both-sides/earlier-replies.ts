import { compareOutcomes } from '../../compare/compare-outcomes.js'
import { determinedBy } from '../../compare/determined/determine.js'
import { Excuse } from '../../compare/excuse.js'
import {
  findTransactionSteps,
  type History,
  type StaleReply,
  type StepRecord,
} from '../../core/history.js'
import { isSuccess, type Reply } from '../../core/outcome.js'
import { type Plan, statementAt, statementsOf } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { readEffects } from '../../sql/effects.js'
import { isRead } from '../../sql/statement-kind.js'
import type { ReplyJudge } from '../stale-replies.js'

/** The search for an earlier reply ends after the reference has run this many steps for it. */
const SEARCHED_STEPS_MAX = 3_000

/** These objects belong to a session or are not read, so no state shows that a write to them has arrived. */
const UNREAD_TYPE = /^(?:VARIABLE|STATEMENT|CURSOR|SECRET)$/

interface ReplySources {
  readonly plan: Plan
  readonly reference: History
  readonly profile: Profile
  readonly maxLagMs: number
  readonly runReference: (plan: Plan) => Promise<History>
}

/** Judges a server's replies by the reference's history of the same plan. */
export class EarlierReplies implements ReplyJudge {
  constructor(private readonly sources: ReplySources) {}

  isExpected(stepIndex: number, reply: Reply): boolean {
    const expected = this.sources.reference.records[stepIndex]
    return reply.status === expected?.status && this.isAlike(stepIndex, expected, reply)
  }

  async isEarlier(records: readonly StepRecord[], firstUnseen: number): Promise<boolean> {
    const { plan, runReference } = this.sources
    const last = records.at(-1) as StepRecord
    const hidden = new Set<number>()
    let searched = 0
    for (const writes of this.listUnseenCommits(records, firstUnseen).toReversed()) {
      if (searched > SEARCHED_STEPS_MAX) break
      for (const at of writes) hidden.add(at)
      const steps = plan.steps.filter((_, at) => at <= last.stepIndex && !hidden.has(at))
      const earlier = await runReference({ ...plan, steps })
      if (this.isAlike(last.stepIndex, earlier.records.at(-1), last)) return true
      searched += steps.length
    }
    return false
  }

  findCommitted(records: readonly StepRecord[]): StaleReply['tainted'] {
    const { plan, reference, profile } = this.sources
    const last = records.at(-1) as StepRecord
    if (!this.mayCommit(last)) return undefined
    const subject = { ...reference, records }
    const sent = { ...plan, steps: plan.steps.slice(0, records.length) }
    const steps = listCommittedSteps(subject, last.stepIndex).filter((at) => {
      const { writes, writesAnything } = readEffects(statementAt(plan, at)?.sql ?? '')
      return writesAnything || writes.length > 0
    })
    const { names, isEverything } = new Excuse({ plan: sent, reference, subject }, profile, {
      steps,
    })
    return { names, isEverything }
  }

  private mayCommit({ stepIndex, status, outcomes }: StepRecord): boolean {
    const sent = statementAt(this.sources.plan, stepIndex)
    return sent !== undefined && status === 'I' && !isRead(sent.sql) && outcomes.some(isSuccess)
  }

  /** Lists the writes of each commit that the last record's node was allowed to lack. */
  private listUnseenCommits(records: readonly StepRecord[], firstUnseen: number): number[][] {
    const { reference, maxLagMs } = this.sources
    const history = { ...reference, records }
    const last = records.at(-1) as StepRecord
    // A transaction sees the data as it was at its start.
    const [start = last.stepIndex] = findTransactionSteps(history, last.stepIndex)
    const sinceNs = (records[start] ?? last).invokedNs - BigInt(Math.ceil(maxLagMs * 1e6))
    const isShared = this.createWriteTest()
    return records
      .slice(firstUnseen, -1)
      .filter((one) => this.mayCommit(one) && one.completedNs >= sinceNs)
      .map(({ stepIndex }) => listCommittedSteps(history, stepIndex).filter(isShared))
      .filter((writes) => writes.length > 0)
  }

  /** Returns whether a step writes only what the comparison of the state shows. */
  private createWriteTest(): (stepIndex: number) => boolean {
    const { plan } = this.sources
    const all = statementsOf(plan).flatMap(({ sql }) => readEffects(sql).writes)
    const temporary = new Set(all.filter((one) => one.isTemporary).map(({ name }) => name))
    return (stepIndex) => {
      const { writes, writesAnything } = readEffects(statementAt(plan, stepIndex)?.sql ?? '')
      if (writes.some(({ name, type }) => temporary.has(name) || UNREAD_TYPE.test(type)))
        return false
      return writesAnything ? temporary.size === 0 : writes.length > 0
    }
  }

  private isAlike(stepIndex: number, expected: Reply | undefined, { outcomes }: Reply): boolean {
    const { plan, profile } = this.sources
    const sent = statementAt(plan, stepIndex)
    if (!sent) return true
    if (expected?.outcomes.length !== outcomes.length) return false
    return expected.outcomes.every((right, at) => {
      const comparison = determinedBy(sent, right, profile.unstable)
      const { kind } = compareOutcomes(right, outcomes[at], { comparison, profile })
      return kind === 'same' || kind === 'ignored'
    })
  }
}

function listCommittedSteps(history: History, stepIndex: number): number[] {
  return [...new Set([...findTransactionSteps(history, stepIndex), stepIndex])]
}
