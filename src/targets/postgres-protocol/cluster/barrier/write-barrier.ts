import { isSuccess, type Reply } from '../../../../core/outcome.js'
import type { Limits, Scope } from '../../../../core/target.js'
import { splitStatements } from '../../../../sql/split.js'
import { isDml } from '../../../../sql/statement-classes.js'
import { hasTransactionKeyword, statementKind } from '../../../../sql/statement-kind.js'
import { EVERYTHING, listAwaitedObjects, type WrittenObject } from './written-objects.js'

/** Makes the writes that an address has acknowledged visible to its next statement. */
export interface WriteBarrier {
  /** Whether a reader was ever behind. */
  readonly hasLagged: boolean
  /** Called before a commit that no other write runs beside. */
  prepare?(objects: readonly WrittenObject[]): Promise<void>
  /** Called after a commit. An object that may change in several steps is listed once for each. */
  recordWrite(objects: readonly WrittenObject[]): void
  wait(): Promise<void>
}

export interface BarrierStatement {
  /** With qualified names, and without placeholders. */
  readonly sql: string
  readonly mayWrite: boolean
  readonly isConcurrent: boolean
}

/** Tells a barrier what one session commits. */
export class SessionBarrier {
  /** What the open transaction has written, by key. Undefined outside a transaction. */
  private uncommitted: Map<string, WrittenObject> | undefined
  /** Some servers report 0 rows for every write. */
  private hasRowCounts = false

  constructor(
    private readonly barrier: WriteBarrier,
    private readonly options: Pick<Scope, 'hasClients' | 'clientsWait'> = {},
  ) {}

  /** Sends a statement once the earlier commits are visible. */
  async around(
    { sql, mayWrite, isConcurrent }: BarrierStatement,
    send: () => Promise<Reply>,
  ): Promise<Reply> {
    const { barrier, options } = this
    // Waiting slows concurrent clients down, which can hide races.
    const waits = !isConcurrent || options.clientsWait || barrier.hasLagged
    if (waits) await barrier.wait()
    if (!mayWrite) return send()
    const own = waits ? listAwaitedObjects(sql) : [EVERYTHING]
    const earlier = [...(this.uncommitted?.values() ?? [])]
    if (!isConcurrent && (!this.uncommitted || hasTransactionKeyword(sql)))
      await barrier.prepare?.([...earlier, ...own])
    const reply = await send()
    const written = waits && this.changesNothing(sql, reply) ? [] : [...earlier, ...own]
    const isOpen = reply.status === 'T' || reply.status === 'E'
    this.uncommitted = isOpen
      ? new Map([...earlier, ...written].map((one) => [one.key, one]))
      : undefined
    if (reply.status === 'I') barrier.recordWrite(written)
    return reply
  }

  /** Waits after a step that concurrent clients may follow, because they may not wait themselves. */
  async beforeClients({ isConcurrent }: Limits): Promise<void> {
    if (this.options.hasClients && !isConcurrent) await this.barrier.wait()
  }

  private changesNothing(sql: string, { outcomes }: Reply): boolean {
    if (splitStatements(sql).length !== 1) return false
    const [kind, outcome] = [statementKind(sql), outcomes[0]]
    if (kind === 'ROLLBACK' || !isSuccess(outcome)) return true
    if (!isDml(kind)) return false
    const count = outcome.kind === 'done' ? outcome.affected : outcome.count
    this.hasRowCounts ||= Boolean(count)
    return this.hasRowCounts && count === 0
  }
}
