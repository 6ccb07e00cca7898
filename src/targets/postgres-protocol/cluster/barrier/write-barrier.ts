import { isSuccess, type Reply } from '../../../../core/outcome.js'
import type { Arrival, Limits, Scope, SessionLag } from '../../../../core/target.js'
import { splitStatements } from '../../../../sql/split.js'
import { isDml } from '../../../../sql/statement-classes.js'
import { hasTransactionKeyword, statementKind } from '../../../../sql/statement-kind.js'
import type { NodeLag } from '../cluster-lag.js'
import { EVERYTHING, listAwaitedObjects, type WrittenObject } from './written-objects.js'

/** Makes the writes that an address has acknowledged visible to its next statement. */
export interface WriteBarrier {
  readonly lag: NodeLag
  /** Whether some write has not been waited for. */
  readonly hasPending: boolean
  /** Called before a commit that no other write runs beside. */
  prepare?(objects: readonly WrittenObject[]): Promise<void>
  /** Called after a commit. An object that may change in several steps is listed once for each. */
  recordWrite(objects: readonly WrittenObject[]): void
  /** Returns the worst outcome among the writes that it waited for. */
  wait(): Promise<Arrival>
}

export function findWorstArrival(all: readonly Arrival[]): Arrival {
  return (['missing', 'late'] as const).find((one) => all.includes(one)) ?? 'prompt'
}

export interface BarrierStatement {
  /** With qualified names, and without placeholders. */
  readonly sql: string
  readonly mayWrite: boolean
  readonly isConcurrent: boolean
  readonly skipsWait?: boolean
}

interface SessionOptions extends Pick<Scope, 'hasClients' | 'clientsWait'> {
  /** Set if even a node that has never lagged must be waited for. */
  readonly alwaysWaits?: boolean
}

/** Tells a barrier what one session commits. */
export class SessionBarrier implements SessionLag {
  mayBeStale = false
  /** What the open transaction has written, by key. Undefined outside a transaction. */
  private uncommitted: Map<string, WrittenObject> | undefined
  private isInTransaction = false
  /** Some servers report 0 rows for every write. */
  private hasRowCounts = false

  constructor(
    private readonly barrier: WriteBarrier,
    private readonly options: SessionOptions = {},
  ) {}

  /** Sends a statement once the earlier commits are visible. */
  async around(
    { sql, mayWrite, isConcurrent, skipsWait }: BarrierStatement,
    send: () => Promise<Reply>,
  ): Promise<Reply> {
    const { barrier, options } = this
    // Waiting slows concurrent clients down, which can hide races.
    const waits = !isConcurrent || options.clientsWait || barrier.lag.hasLagged
    const isTrusted = skipsWait && !options.alwaysWaits && barrier.lag.isPrompt
    if (waits && !isTrusted) await barrier.wait()
    this.mayBeStale =
      (this.mayBeStale && this.isInTransaction) || (!!isTrusted && barrier.hasPending)
    const reply = await this.sendAndRecord({ sql, mayWrite }, send, {
      waits,
      prepares: !isConcurrent && !isTrusted,
    })
    this.isInTransaction = reply.status === 'T' || reply.status === 'E'
    return reply
  }

  catchUp(): Promise<Arrival> {
    return this.barrier.wait()
  }

  distrust(): void {
    this.barrier.lag.record('late')
  }

  private async sendAndRecord(
    { sql, mayWrite }: Pick<BarrierStatement, 'sql' | 'mayWrite'>,
    send: () => Promise<Reply>,
    { waits, prepares }: { readonly waits: boolean; readonly prepares: boolean },
  ): Promise<Reply> {
    const { barrier } = this
    if (!mayWrite) return send()
    const own = waits ? listAwaitedObjects(sql) : [EVERYTHING]
    const earlier = [...(this.uncommitted?.values() ?? [])]
    if (prepares && (!this.uncommitted || hasTransactionKeyword(sql)))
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
