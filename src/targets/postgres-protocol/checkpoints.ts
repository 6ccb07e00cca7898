import { isSuccess, type Outcome, type Reply } from '../../core/outcome.js'
import { controlsTransaction, listStatementKinds } from '../../sql/statement-kind.js'
import { describeFailureReason } from './pg-node.js'
import { pollUntil } from './poll.js'

type Query = (sql: string) => Promise<Outcome>

/** Statement kinds with forms that can break WAL replay (see containment/wal-replay.ts). */
const RISKY: ReadonlySet<string> = new Set(['ALTER TABLE', 'CREATE TYPE', 'COMMENT'])

/**
 * Checkpoints after a case's schema changes, to flush them from a DuckDB file's write-ahead log.
 * This shortens the window in which a crash is dangerous, for statements that the user allowed and
 * forms that the guard does not know.
 */
export class Checkpoints {
  /** Whether the case may have executed a risky statement. */
  isRisky = false
  private isPending = false
  /** The sessions that have sent a BEGIN, and no COMMIT or ROLLBACK since. */
  private readonly begun = new WeakSet<object>()

  constructor(private readonly checkpointer: () => Promise<Checkpointer>) {}

  /** Call after each statement. Runs a pending checkpoint as soon as the session has no open transaction. */
  async after(session: object, sql: string, { outcomes, status }: Reply): Promise<void> {
    const kinds = listStatementKinds(sql)
    const control = kinds.findLast(controlsTransaction)
    if (control === 'BEGIN' && outcomes.every(({ kind }) => kind !== 'error'))
      this.begun.add(session)
    else if (control) this.begun.delete(session)
    const isNew =
      kinds.some((kind) => RISKY.has(kind)) && outcomes.some(({ kind }) => kind !== 'error')
    if (isNew) this.isRisky = true
    // Some endpoints never report that a transaction is open, so a checkpoint follows each later COMMIT, too.
    if (isNew || (this.isRisky && kinds.includes('COMMIT'))) this.isPending = true
    // If such an endpoint also shares its connections, a checkpoint would fail inside the transaction and abort it.
    if (!this.isPending || status !== 'I' || this.begun.has(session)) return
    this.isPending = false
    await (await this.checkpointer()).attempt()
  }

  /** Call after the case's schemas were dropped. Also retries a checkpoint that failed in an earlier case. */
  async afterCleanup(): Promise<void> {
    const checkpointer = await this.checkpointer()
    if (this.isRisky || checkpointer.isBlocked) await checkpointer.attempt()
  }
}

const RETRY_WAITS_MS = [50, 150, 400, 1000]

/** Sends the checkpoints of one server, and remembers a failure until a later checkpoint succeeds. */
export class Checkpointer {
  private failure: Outcome | undefined

  constructor(private readonly query: Query) {}

  /** Whether the server rejected the last checkpoint. A timeout is too expensive to retry after every case. */
  get isBlocked(): boolean {
    return this.failure?.kind === 'error'
  }

  async attempt(): Promise<void> {
    const outcome = await this.query('CHECKPOINT')
    this.failure = isSuccess(outcome) ? undefined : outcome
  }

  /** Retries a failed checkpoint. Returns a warning if it still fails. */
  async finish(address: string): Promise<string | undefined> {
    if (this.failure)
      await pollUntil(
        () => this.attempt(),
        () => !this.isBlocked,
        RETRY_WAITS_MS,
      )
    if (!this.failure) return undefined
    // Keep only the first sentence: DuckDB then suggests FORCE CHECKPOINT, which would block other clients.
    const [reason] = describeFailureReason(this.failure).split(/\.\s|\n/)
    return `warning: CHECKPOINT failed on ${address} (${reason}), so goldeneye's schema changes are still in the write-ahead log; run CHECKPOINT there when no transaction is open`
  }
}
