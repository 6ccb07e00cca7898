import { hasUnknownCommit, isSuccess, type Reply } from '../../../../core/outcome.js'
import { type Statement, statement } from '../../../../core/statement.js'
import type { Limits } from '../../../../core/target.js'
import { leavesSessionState } from '../../../../sql/session-state.js'
import { splitStatements } from '../../../../sql/split.js'
import { isRead, statementKind } from '../../../../sql/statement-kind.js'
import type { RetryPolicy } from './retry-policy.js'

const ROLLBACK = statement('ROLLBACK')
/** A longer transaction is not kept for a retry. */
const TRANSACTION_STATEMENTS_MAX = 1_000

/** What the sessions of one case know about each other. */
export class CaseTransactions {
  /** The statements of each open transaction. Undefined once repeating them could give other results. */
  readonly open = new Map<SessionRetries, Statement[] | undefined>()
  /** The sessions during whose open transaction another session has written. */
  readonly overlapped = new Set<SessionRetries>()
  /** A rollback does not undo `nextval`. */
  hasSequence = false
}

export interface RetryContext {
  readonly policy: RetryPolicy
  readonly transactions: CaseTransactions
  /** During an injected fault, errors are judged as they are. */
  readonly node: { readonly mayFail: boolean }
  /** Set if only the leader accepts writes, so that an error may persist on a former leader. */
  readonly followsLeader?: boolean
}

interface Sent {
  readonly one: Statement
  readonly first: Reply
}

type Send = (one: Statement) => Promise<Reply>

/**
 * Retries the statements of one session as a client would. The reference executes each of them once,
 * so a rejected attempt that had an effect shows as a mismatch.
 */
export class SessionRetries {
  /** The outcomes that the session has returned for each statement of its transaction. */
  private readonly returned = new WeakMap<Statement, Reply['outcomes']>()
  private latest: Statement | undefined

  constructor(private readonly context: RetryContext) {}

  /** Call it with the latest statement's reply as the session returns it, so that `Reply.repeated` can refer to it. */
  remember({ outcomes }: Reply): void {
    if (this.latest) this.returned.set(this.latest, outcomes)
    this.latest = undefined
  }

  /** Call it with the first reply to every statement. Returns the reply that counts. */
  async complete({ one, first }: Sent, limits: Limits, send: Send): Promise<Reply> {
    const reply = this.context.node.mayFail ? first : await this.retry({ one, first }, limits, send)
    this.follow(one, reply)
    this.latest = one
    return reply
  }

  close(): void {
    const { open } = this.context.transactions
    if (open.delete(this)) for (const other of open.keys()) open.set(other, undefined)
  }

  private async retry({ one, first }: Sent, limits: Limits, send: Send): Promise<Reply> {
    const { policy, transactions, followsLeader } = this.context
    const hasRival =
      limits.isConcurrent || [...transactions.open.keys()].some((other) => other !== this)
    const hadRival = hasRival || transactions.overlapped.has(this)
    // A write that may have been committed is never repeated.
    const findFailure = ({ outcomes }: Reply) =>
      outcomes
        .filter((each) => policy.isRetryable(each, hadRival))
        .find((each) => !hasUnknownCommit(each) || isRead(one.sql))
    const failure = findFailure(first)
    if (!failure) return first
    // Concurrent clients handle their conflicts themselves.
    if (hasRival && policy.mayBeConflict(failure))
      return limits.isConcurrent ? first : { ...first, rejection: 'transient' }
    let [reply, retries, isRestarted] = [first, 0, false]
    const repeated: Map<Reply['outcomes'], Reply['outcomes']>[] = []
    const retryOnce = async (): Promise<boolean> => {
      const isOpen = transactions.open.has(this)
      const isIntact =
        !isRestarted && reply.outcomes.length === 1 && reply.status === (isOpen ? 'T' : 'I')
      const earlier = isIntact ? [] : this.listRepeatable(one, limits)
      if (!earlier) return true
      if (!isIntact && reply.status !== 'I') await send(ROLLBACK)
      isRestarted ||= !isIntact
      retries += 1
      const attempt: (typeof repeated)[number] = new Map()
      reply = await sendUntilFailure(earlier, one, async (sent) => {
        const [before, now] = [this.returned.get(sent), await send(sent)]
        if (before && now.outcomes.every(isSuccess)) attempt.set(before, now.outcomes)
        return now
      })
      if (attempt.size > 0) repeated.push(attempt)
      return !findFailure(reply)
    }
    const persists = !(await policy.repeat(failure, retryOnce, limits.signal))
    const isUndecided = findFailure(reply) && (!persists || followsLeader || limits.signal?.aborted)
    return {
      ...reply,
      ...(retries > 0 && { retries }),
      ...(repeated.length > 0 && { repeated }),
      ...(isUndecided && { rejection: 'transient' }),
    }
  }

  /** The earlier statements of the aborted transaction, if starting it again is the same as continuing it. */
  private listRepeatable(last: Statement, limits: Limits): readonly Statement[] | undefined {
    const { open, hasSequence } = this.context.transactions
    const earlier = open.get(this)
    if (!earlier || hasSequence || limits.isConcurrent) return undefined
    const [begin = '', ...rest] = [...earlier, last].flatMap(({ sql }) =>
      splitStatements(sql).map(({ text }) => text),
    )
    const hasCommitted = rest.slice(0, -1).some((sql) => statementKind(sql) === 'COMMIT')
    return statementKind(begin) !== 'BEGIN' || hasCommitted || rest.some(leavesSessionState)
      ? undefined
      : earlier
  }

  private follow(one: Statement, { status, outcomes }: Reply): void {
    const { transactions } = this.context
    const { open } = transactions
    transactions.hasSequence ||= /sequence|serial|identity/i.test(one.sql)
    for (const other of open.keys()) {
      if (other === this || isRead(one.sql)) continue
      open.set(other, undefined)
      transactions.overlapped.add(other)
    }
    if (status !== 'T' && status !== 'E') {
      for (const sessions of [open, transactions.overlapped]) sessions.delete(this)
      return
    }
    const earlier = open.has(this) ? open.get(this) : []
    const isKept =
      earlier && outcomes.every(isSuccess) && earlier.push(one) <= TRANSACTION_STATEMENTS_MAX
    open.set(this, isKept ? earlier : undefined)
  }
}

async function sendUntilFailure(
  earlier: readonly Statement[],
  last: Statement,
  send: Send,
): Promise<Reply> {
  for (const one of earlier) {
    const reply = await send(one)
    const failure = reply.outcomes.find((outcome) => !isSuccess(outcome))
    if (failure) return { ...reply, outcomes: [failure] }
  }
  return send(last)
}
