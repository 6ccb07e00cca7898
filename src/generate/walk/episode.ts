import type { Outcome, Row } from '../../core/outcome.js'
import { type SessionSpec, type Step, toStatementStep } from '../../core/plan.js'
import { type Statement, statement } from '../../core/statement.js'
import { statementKind } from '../../sql/statement-kind.js'
import { readTarget } from '../../sql/statement-target.js'
import { newScript, type Script } from '../script.js'
import { Catalog } from './catalog.js'
import type { Language } from './language.js'
import { askModel } from './model.js'
import type { KnownObject, Table } from './scene.js'

/** Going back means executing the episode again. */
const REWINDS_MAX = 4

const MAY_CHANGE_TABLES =
  /^(?:EXPLAIN ANALYZE )?(?:(?:CREATE|ALTER|DROP)[A-Z ]* (?:TABLE|INDEX|SCHEMA|TYPE|SEQUENCE)|ATTACH|DETACH|USE|(?:RE)?SET search_path|COPY FROM) ?/

export interface Transaction {
  isAborted?: boolean
  /** Other sessions may act before it ends. */
  readonly mayOverlap?: boolean
  hasOwnTables?: boolean
  hasWritten?: boolean
  /** Another session has written since it began. */
  isOutdated?: boolean
}

export interface SendOptions {
  /** The plan gets the statement even if it fails in the same way as an earlier one. */
  readonly mayFail?: boolean
  /** PostgreSQL fails too. */
  readonly failsEverywhere?: boolean
  /** A failure has an effect that the plan must not have. */
  readonly mustSucceed?: boolean
  /** The statement is undone unless this query succeeds after it. */
  readonly check?: string
}

/**
 * A plan that is executed on a disposable DuckDB while it is written. A statement that fails without
 * an effect is left out, unless its kind of error is new.
 */
export class Episode implements Disposable {
  readonly script: Script
  readonly open = new Map<string, Transaction>()
  objects: readonly KnownObject[] = []
  /** The model no longer has the state of the plan, so no statement can follow. */
  isOver = false
  readonly failed = new WeakSet<Step>()
  /** The tables on which a statement has made DuckDB fail. The next one would probably do the same. */
  readonly broken = new Set<string>()
  private rewindCount = 0
  private readonly errors = new Set<string>()
  /** The steps that the model has executed. */
  private readonly executed: Step[] = []
  private readonly catalog = new Catalog((session, sql) => this.query(session, sql))

  constructor(
    private readonly language: Language,
    sessions: readonly SessionSpec[],
    /** Statements that it refuses are neither executed nor sent. */
    private readonly accepts: (sql: string) => boolean = () => true,
  ) {
    this.script = newScript(sessions)
    askModel({ op: 'open', library: language.library })
  }

  [Symbol.dispose](): void {
    askModel({ op: 'close' })
  }

  get canRewind(): boolean {
    return this.rewindCount < REWINDS_MAX
  }

  listTables(session: string): readonly Table[] | undefined {
    return this.open.get(session)?.isAborted ? undefined : this.catalog.listTables(session)
  }

  /** Whether DuckDB survives a checkpoint of each attached database. No transaction may be open. */
  canCheckpoint(): boolean {
    return this.objects
      .filter(({ kind }) => kind === 'DATABASE')
      .every(({ name }) => {
        const step = { session: 'checkpoints', statement: statement(`CHECKPOINT ${name}`) }
        return !isCrash(this.execute(toStatementStep(step)))
      })
  }

  /** Returns whether the statement succeeded. */
  send(session: string, sent: Statement, options: SendOptions = {}): boolean {
    if (this.isOver || !this.accepts(sent.sql)) return false
    const step = toStatementStep({ session, statement: sent })
    const kind = statementKind(sent.sql)
    const outcome = this.execute(step)
    if (outcome?.kind === 'rows' || outcome?.kind === 'done') {
      if (options.check && !this.query(session, options.check)) {
        this.rewind()
        return false
      }
      if (kind === 'BEGIN') this.open.set(session, { hasOwnTables: this.open.size > 0 })
      else if (kind === 'COMMIT' || kind === 'ROLLBACK') this.endTransaction(session, kind)
      else if (!/^(?:SELECT|SET|RESET|COMMENT|PREPARE)$/.test(kind))
        this.catalog.forgetRows(
          readTarget(sent.sql)?.text,
          /generate_series/.test(sent.sql) ? '' : kind,
        )
      if (MAY_CHANGE_TABLES.test(sent.sql)) this.redefine()
      this.keep(step)
      return true
    }
    if (isCrash(outcome)) this.broken.add(readTarget(sent.sql)?.text ?? '')
    if (outcome?.kind !== 'error' || isCrash(outcome) || options.mustSucceed) this.rewind()
    else if (outcome.errorClass !== 'not-sent') this.followFailure(step, outcome, options)
    return false
  }

  /** Sends all of these statements, or none. Only a query may fail without that. */
  sendAll(session: string, statements: readonly Statement[]): boolean {
    const start = this.script.steps.length
    const isDone = statements.every(
      (one) => this.send(session, one) || /^SELECT|FORMAT parquet/.test(one.sql),
    )
    if (!isDone && this.script.steps.length > start) this.rewind(start)
    return isDone
  }

  /** Adds a statement that changes none of the model's tables, without executing it. */
  add(session: string, sent: Statement): void {
    if (!this.isOver) this.script.steps.push(toStatementStep({ session, statement: sent }))
  }

  /** Executes a statement that stands for one that was added. */
  prepare(session: string, sql: string): void {
    const step = toStatementStep({ session, statement: statement(sql) })
    this.execute(step)
    this.executed.push(step)
    this.redefine()
  }

  reconnect(session: string): void {
    this.execute({ kind: 'close', session })
    for (const kind of ['close', 'open'] as const) this.keep({ kind, session })
    this.redefine()
  }

  private followFailure(
    step: Step & { kind: 'statement' },
    { errorClass, message }: Extract<Outcome, { kind: 'error' }>,
    { mayFail, failsEverywhere }: SendOptions,
  ): void {
    const { session } = step
    const kind = statementKind(step.statement.sql)
    const transaction = this.open.get(session)
    if (transaction && kind !== 'COMMIT') transaction.isAborted = !this.query(session, 'SELECT 1')
    const hasEffect = transaction && (transaction.isAborted || kind === 'COMMIT')
    if (kind === 'COMMIT') this.endTransaction(session, 'ROLLBACK')
    const error = `${kind} ${message.split(/["'\d\n]/, 1)[0]}`
    const isNew = !this.errors.has(error) && errorClass !== 'parser' && errorClass !== 'other'
    this.errors.add(error)
    // PostgreSQL accepts much that DuckDB rejects.
    const isCertain =
      !this.language.isShared ||
      failsEverywhere ||
      (errorClass === 'constraint' &&
        this.open.size === 0 &&
        /^INSERT(?!.* ON CONFLICT)/s.test(step.statement.sql))
    this.failed.add(step)
    if (isCertain && (hasEffect || isNew || mayFail)) this.keep(step)
    else if (hasEffect) {
      const rollback = toStatementStep({ session, statement: statement('ROLLBACK') })
      this.execute(rollback)
      this.endTransaction(session, 'ROLLBACK')
      this.keep(rollback)
    }
  }

  /** Each open transaction sees other tables once it ends. */
  private redefine(): void {
    this.catalog.forgetTables()
    for (const transaction of this.open.values()) transaction.hasOwnTables = true
  }

  private endTransaction(session: string, how: string): void {
    const { hasOwnTables, isAborted } = this.open.get(session) ?? {}
    this.open.delete(session)
    if (hasOwnTables) this.redefine()
    if (isAborted || how === 'ROLLBACK') this.catalog.forgetRows()
  }

  private keep(step: Step): void {
    if (this.isOver) return
    this.script.steps.push(step)
    this.executed.push(step)
  }

  /** Returns to the state after this many steps. No transaction may have begun or ended since. */
  private rewind(length = this.script.steps.length): void {
    const removed = this.script.steps.splice(length)
    this.executed.splice(this.executed.length - removed.length)
    this.isOver = !this.canRewind
    this.rewindCount += 1
    if (this.isOver) return
    askModel({ op: 'open', library: this.language.library })
    for (const step of this.executed) this.execute(step)
    this.redefine()
  }

  /** Undefined if the query fails. */
  private query(session: string, sql: string): readonly Row[] | undefined {
    const outcome = this.execute(toStatementStep({ session, statement: statement(sql) }))
    return outcome?.kind === 'rows' ? outcome.rows : undefined
  }

  private execute(step: Step): Outcome | undefined {
    return askModel({ op: 'step', step })
  }
}

function isCrash(outcome: Outcome | undefined): boolean {
  return (
    !outcome ||
    outcome.kind === 'unknown' ||
    (outcome.kind === 'error' && outcome.errorClass === 'internal')
  )
}
