import { compareOutcomes } from '../../compare/compare-outcomes.js'
import { determinedBy } from '../../compare/determined/determine.js'
import { Excuse } from '../../compare/excuse.js'
import { compareWithReference, isTainted } from '../../compare/state-mismatch.js'
import { clipLine, firstLine } from '../../core/clip.js'
import { buildGap } from '../../core/gap.js'
import {
  findTransactionSteps,
  type History,
  type StaleReply,
  type StepRecord,
} from '../../core/history.js'
import { isSuccess, type Reply } from '../../core/outcome.js'
import { type Plan, statementAt, statementsOf } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { STATE_ORACLE } from '../../core/verdict.js'
import { readEffects } from '../../sql/effects.js'
import { isRead } from '../../sql/statement-kind.js'
import type { ReplyJudge } from '../stale-replies.js'

/** The search for an earlier reply ends after the reference has run this many steps for it. */
const SEARCHED_STEPS_MAX = 3_000

const SQL_LENGTH_MAX = 80

/** These objects belong to a session or are not read, so no state shows that a write to them has arrived. */
const UNREAD_TYPE = /^(?:VARIABLE|STATEMENT|CURSOR|SECRET)$/

interface ReplySources {
  readonly plan: Plan
  readonly reference: History
  readonly profile: Profile
  readonly maxLagMs: number
  readonly runReference: (plan: Plan, options?: { readsState: boolean }) => Promise<History>
}

/** Judges a server's replies by the reference's history of the same plan. */
export class EarlierReplies implements ReplyJudge {
  constructor(private readonly sources: ReplySources) {}

  isExpected(stepIndex: number, reply: Reply): boolean {
    const expected = this.sources.reference.records[stepIndex]
    return reply.status === expected?.status && this.isAlike(stepIndex, expected, reply)
  }

  async findUnseen(
    records: readonly StepRecord[],
    firstUnseen: number,
  ): Promise<StaleReply['unseen']> {
    const { plan, runReference } = this.sources
    const last = records.at(-1) as StepRecord
    const hidden = new Set<number>()
    let searched = 0
    for (const writes of this.listUnseenCommits(records, firstUnseen).toReversed()) {
      if (searched > SEARCHED_STEPS_MAX) break
      for (const at of writes) hidden.add(at)
      const steps = plan.steps.filter((_, at) => at <= last.stepIndex && !hidden.has(at))
      const earlier = await runReference({ ...plan, steps })
      if (this.isAlike(last.stepIndex, earlier.records.at(-1), last)) return [...hidden]
      searched += steps.length
    }
    return undefined
  }

  /** Lag may explain a reply in a way that the search does not try. So an unexplained one is neither a finding nor a pass. */
  async listUnexplained(run: History): Promise<NonNullable<History['unasked']>> {
    const { staleReply: stale } = run
    if (!stale || (stale.unseen && (await this.explainsTainted(run, stale)))) return []
    const { stepIndex } = stale.record
    const sql = clipLine(
      firstLine(statementAt(this.sources.plan, stepIndex)?.sql ?? ''),
      SQL_LENGTH_MAX,
    )
    const what = stale.unseen ? 'left unexpected data' : 'got an unexpected response'
    const because = `step ${stepIndex + 1} (${sql}) ${what} once, while its node was behind. Missing only the latest writes does not explain that, so the server may have a bug`
    const oracle = stale.unseen ? STATE_ORACLE : 'differential'
    return [
      { ...buildGap('unchecked', 'statement', 'a response', because), isTransient: true, oracle },
    ]
  }

  /** Whether a stale write has left what it leaves on the reference, either before or after the writes that it did not see. */
  private async explainsTainted(
    run: History,
    { record, unseen = [], tainted }: StaleReply,
  ): Promise<boolean> {
    if (!tainted) return true
    const { plan, runReference } = this.sources
    const sent = plan.steps.slice(0, record.stepIndex + 1)
    const isUnseen = (_: unknown, at: number): boolean => unseen.includes(at)
    const reordered = [...sent.filter((one, at) => !isUnseen(one, at)), ...sent.filter(isUnseen)]
    const subject = { ...run, staleReply: undefined, statePoints: [], tableReads: [] }
    for (const steps of [reordered, sent]) {
      const tried = { ...plan, steps }
      const reference = await runReference(tried, { readsState: true })
      // Without a state, as on a server that lacks DuckDB's catalog, no data is compared anyway.
      const { keys = [] } = compareWithReference({ plan: tried, reference, subject }) ?? {}
      if (!keys.some((key) => isTainted(key, run))) return true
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
