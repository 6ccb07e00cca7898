import { DecisiveStatements } from '../core/decisive-statements.js'
import { isSuccess, type Outcome, type Reply } from '../core/outcome.js'
import type { Statement } from '../core/statement.js'
import { DONE } from './replies.js'

/** A client that waits for other clients' writes. */
interface Waiting {
  readonly writes: 'sent' | 'acknowledged'
  left: number
  readonly end: (outcome: Outcome) => void
}

/** How long a cluster may take to elect a leader and accept writes again. */
const WRITES_WITHIN_MS = 120_000

/**
 * After this many responses per client without an acknowledged write, assume that the endpoint
 * accepts no writes. One DuckLake commit takes about fifty.
 */
const RESPONSES_WITHOUT_WRITE_MAX = 200

/**
 * How long an endpoint with all nodes up may reject every write. It may still hold the locks of a
 * connection that was cut.
 */
const REFUSING_NS_MAX = 30_000_000_000n

/** Counts the writes of concurrent clients, and wakes the clients that wait for them. */
export class WriteProgress {
  /**
   * The sessions that are waiting for a response, to a write or to a read that a paused node would
   * hold up.
   */
  readonly asking = new Set<string>()
  private readonly writing = new Set<string>()
  private readonly decisive = new DecisiveStatements()
  private readonly waiting = new Set<Waiting>()
  private answers = 0
  private acknowledgedNs: bigint | undefined

  constructor(
    private clients: number,
    private readonly around: {
      nowNs: () => bigint
      faults: { hasAnyOfNode: boolean; resumeWithinMs?: number; isInRollingUpgrade?: boolean }
    },
  ) {}

  /**
   * Waits for `count` writes. Resolves with an error if the other clients end first, cannot write
   * at all, or take too long.
   */
  until({ writes, count }: { readonly writes: Waiting['writes']; readonly count: number }) {
    const withinMs = Math.max(WRITES_WITHIN_MS, 2 * (this.around.faults.resumeWithinMs ?? 0))
    return new Promise<Outcome>((resolve) => {
      const end = (outcome: Outcome) => {
        clearTimeout(timer)
        this.waiting.delete(one)
        resolve(outcome)
      }
      const timer = setTimeout(
        () =>
          end(
            buildErrorOutcome(
              `fewer than ${count} writes were ${writes} within ${withinMs / 1000} s`,
            ),
          ),
        withinMs,
      )
      const one: Waiting = { writes, left: count, end }
      this.waiting.add(one)
      this.endIfAlone()
    })
  }

  sends(session: string, statement: Statement): void {
    this.asking.add(session)
    if (!this.decisive.has(session, statement)) return
    this.writing.add(session)
    this.count('sent')
  }

  answered(session: string, statement: Statement, reply: Reply): void {
    this.asking.delete(session)
    this.decisive.answered(session, statement, reply)
    this.answers += 1
    // A server that declines writes until its last node is upgraded must not hold up that upgrade.
    if (reply.rejection === 'declared' && this.around.faults.isInRollingUpgrade) {
      this.count('sent')
      this.count('acknowledged')
    }
    if (this.writing.delete(session) && reply.outcomes.every(isSuccess)) {
      this.answers = 0
      this.acknowledgedNs = this.around.nowNs()
      this.count('acknowledged')
    } else if (this.answers > RESPONSES_WITHOUT_WRITE_MAX * this.clients && !this.mayRecover)
      for (const { end } of this.waiting)
        end(buildErrorOutcome('the server does not acknowledge any writes'))
  }

  clientEnded(): void {
    this.clients -= 1
    this.endIfAlone()
  }

  private get mayRecover(): boolean {
    const { nowNs, faults } = this.around
    if (this.acknowledgedNs === undefined) return false
    return faults.hasAnyOfNode || nowNs() - this.acknowledgedNs < REFUSING_NS_MAX
  }

  private count(writes: Waiting['writes']): void {
    for (const one of this.waiting) {
      if (one.writes !== writes) continue
      one.left -= 1
      if (one.left === 0) one.end(DONE)
    }
  }

  private endIfAlone(): void {
    if (this.clients > this.waiting.size) return
    for (const { end } of this.waiting)
      end(buildErrorOutcome('the other clients have already finished'))
  }
}

export function buildErrorOutcome(message: string): Outcome {
  return { kind: 'error', errorClass: 'other', message }
}
