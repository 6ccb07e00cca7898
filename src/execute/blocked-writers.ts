import type { StepRecord } from '../core/history.js'
import type { Reply } from '../core/outcome.js'
import type { Plan, Step } from '../core/plan.js'

export interface StatementInFlight {
  readonly invokedNs: bigint
  readonly reply: Promise<Reply>
}

export type TimedReply = Pick<StepRecord, 'invokedNs' | 'completedNs'> & Reply

/**
 * How long a statement gets to reach the lock that it will wait for. A slower statement still gets
 * its response.
 */
const REACH_LOCK_MS = 20

export function listWaitersAfter({ steps }: Plan, index: number): readonly number[] {
  const busy = new Set([steps[index]?.session])
  const waiters: number[] = []
  for (let at = index + 1; isWaiting(steps[at], busy); at += 1) {
    busy.add(steps[at]?.session)
    waiters.push(at)
  }
  return isWaiting(steps[index], new Set()) ? [] : waiters
}

function isWaiting(step: Step | undefined, busy: ReadonlySet<string | undefined>): boolean {
  return step?.kind === 'statement' && step.statement.waits === true && !busy.has(step.session)
}

/** Tracks the statements of one execution that were sent ahead and have no response yet. */
export class BlockedWriters {
  private readonly sent = new Map<number, StatementInFlight>()
  /** When the previous step ended. */
  private completedNs: bigint | undefined

  constructor(
    private readonly send: (index: number) => Promise<Reply>,
    private readonly nowNs: () => bigint,
  ) {}

  /** Sends the statements one after another, so that they queue for the lock in this order. */
  async start(indices: readonly number[]): Promise<void> {
    for (const index of indices) {
      const sent = { invokedNs: this.nowNs(), reply: this.send(index) }
      // Avoid an unhandled rejection. `answer` rethrows the error, but it is not called if an
      // earlier step throws.
      sent.reply.catch(() => undefined)
      this.sent.set(index, sent)
      await waitForReplyOrTimeout(REACH_LOCK_MS, sent.reply)
    }
  }

  async answer(index: number): Promise<TimedReply> {
    const { invokedNs, reply } = this.sent.get(index) ?? {
      invokedNs: this.nowNs(),
      reply: this.send(index),
    }
    const { elapsedMs, ...answer } = await reply
    if (elapsedMs === undefined) {
      this.completedNs = this.nowNs()
      return { invokedNs, ...answer, completedNs: this.completedNs }
    }
    // The statement ran in a batch, so the time spent waiting for it here says nothing about it.
    const startedNs = this.completedNs ?? invokedNs
    this.completedNs = startedNs + BigInt(Math.round(elapsedMs * 1e6))
    return { invokedNs: startedNs, ...answer, completedNs: this.completedNs }
  }
}

async function waitForReplyOrTimeout(ms: number, reply: Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, ms)
  })
  const answered = reply.then(
    () => undefined,
    () => undefined,
  )
  await Promise.race([answered, late])
  clearTimeout(timer)
}
