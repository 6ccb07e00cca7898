import { assert } from '../../core/errors.js'
import type { Statement } from '../../core/statement.js'
import type { BatchConditions } from '../../core/target.js'
import type { ContainedStatement, ContainmentRefusal } from '../containment/containment.js'
import type { StatementRequest } from './protocol.js'
import type { SentBatch } from './sent-batch.js'

export interface AnnouncedStatement extends BatchConditions {
  readonly session: number
  readonly statement: Statement
  /** The guard remembers what it has seen, so it checks each statement only once. */
  readonly contained: ContainedStatement | ContainmentRefusal
  /** Undefined if the statement cannot be part of a batch. It is then the last one announced. */
  readonly request: StatementRequest | undefined
}

/** The statements that the sessions of one scope have announced and not sent yet, in order. */
export class AnnouncedStatements {
  private waiting: AnnouncedStatement[] = []
  private batch: SentBatch | undefined

  /** Whether the next statement has already been passed to the child process. */
  get isRunning(): boolean {
    return this.batch?.hasNext ?? false
  }

  add(announced: AnnouncedStatement): void {
    this.waiting.push(announced)
  }

  /** Removes and returns a statement that is being sent. Returns undefined if it was not announced. */
  take(session: number, statement: Statement): AnnouncedStatement | undefined {
    for (let next = this.waiting[0]; next; next = this.waiting[0]) {
      if (next.session === session && next.statement === statement) return this.waiting.shift()
      assert(!this.isRunning, 'a statement was sent in place of an announced one')
      if (!next.needsIdleSession) break
      this.waiting.shift()
    }
    return undefined
  }

  /** Returns the batch whose next result belongs to the statement just taken, and starts it if necessary. */
  getBatch(
    taken: StatementRequest,
    start: (statements: readonly StatementRequest[]) => SentBatch,
  ): SentBatch {
    if (!this.batch?.hasNext)
      this.batch = start([taken, ...this.waiting.flatMap(({ request }) => request ?? [])])
    return this.batch
  }

  async clear(): Promise<void> {
    this.waiting = []
    await this.batch?.abandon()
    this.batch = undefined
  }
}
