import {
  changesSchema,
  type Failure,
  findMaintenance,
  isCommitOrRollback,
  isDestructiveMaintenance,
  isSuccess,
  listLakeCalls,
  normalizeIdentifier,
  type Outcome,
  readDdl,
  readTarget,
  type SqlText,
  type StepRecord,
  statementKind,
  volatileCall,
} from '../../src/building-blocks.js'
import { mergeCommit } from './commit.js'
import { applyDdl, type LakeDdl, mayRejectDdl, resolveDdl } from './ddl.js'
import { type Attachment, readAttachment } from './lake-sql.js'
import { findTable, type Mirror, Rejected, type Tables, Unmodelled } from './mirror.js'
import { Snapshots } from './snapshots.js'
import { type LakeView, resolveName, rewriteForMirrorTables } from './translate.js'
import { applyWrite } from './writes.js'

/** A transaction takes its snapshot when it first uses the lake, not at BEGIN. */
interface Transaction {
  readonly base: Tables
  readonly snapshotId: number
  tables: Tables
  /** False until a statement has certainly taken the snapshot. A failed statement or a CALL may not have. */
  isCertain: boolean
}

interface Session {
  status: 'idle' | 'open' | 'failed'
  transaction?: Transaction
  schema?: string
  readonly variables: Map<string, string>
}

interface WriteContext {
  readonly session: Session
  readonly view: LakeView
  readonly actual: Outcome
}

const SUCCESS: Outcome = { kind: 'done', affected: undefined }
const KEEPS_TABLES =
  /^(?:CALL|COMMENT|DESCRIBE|SHOW|SUMMARIZE|CREATE SCHEMA|\w+ (?:VIEW|MACRO|FUNCTION))$/
/** Whether an expression raises one of these depends on the rows that reach it, and so on the plan. */
const VALUE_ERRORS = /^(?:conversion|out-of-range|invalid-input)$/
/** The client rejects such a transaction on purpose, but only at COMMIT. */
const MIXES_COMPACTION = /either make changes OR perform compaction/
/** With these words, the rows that a write changes can depend on how the lake stores them. */
const STORAGE_DEPENDENT = [
  'LIMIT',
  'OFFSET',
  'SAMPLE',
  'TABLESAMPLE',
  'ROWID',
  'OVER',
  'DISTINCT ON',
]

/** The sessions, transactions and snapshots of one lake. The real lake decides which commits conflict. */
export class Lake {
  readonly snapshots = new Snapshots()
  /** Set once the model no longer knows the tables. */
  lostBecause: string | undefined
  private readonly sessions = new Map<string, Session>()
  private mayRequireMessage = false
  private readonly views = new Set<string>()
  private access: { readonly isReadOnly: boolean; readonly snapshotId?: number } | undefined

  constructor(
    readonly mirror: Mirror,
    private readonly attachment: Attachment,
  ) {}

  get isAttached(): boolean {
    return this.access !== undefined
  }

  session(name: string): Session {
    return this.sessions.getOrInsertComputed(name, () => ({
      status: 'idle',
      variables: new Map(),
    }))
  }

  closeSession(name: string): void {
    this.sessions.delete(name)
  }

  /** Records a statement that a fault made fail. It has no effect, except that a failed COMMIT ends its transaction. */
  fail(name: string, status: StepRecord['status']): void {
    const session = this.session(name)
    if (status === 'E') session.status = 'failed'
    if (status !== 'I') return
    session.status = 'idle'
    session.transaction = undefined
  }

  /** Applies a statement and returns its expected outcome, or undefined if any outcome is acceptable. Throws Unmodelled. */
  async apply(sql: SqlText, session: Session, actual: Outcome): Promise<Outcome | undefined> {
    try {
      return await this.dispatch(sql, session, actual)
    } catch (error) {
      if (isSuccess(actual) && !isQuery(sql)) this.lostBecause = (error as Error).message
      if (error instanceof Rejected) return error.failure
      throw error
    }
  }

  private async dispatch(sql: SqlText, session: Session, actual: Outcome) {
    const kind = statementKind(sql.text)
    if (actual.kind === 'error' && /^(?:not-sent|parser)$/.test(actual.errorClass)) return undefined
    if (isCommitOrRollback(kind)) return this.finish(session, kind, actual)
    if (session.status === 'failed') return undefined
    if (isSuccess(actual) && /require_commit_message/i.test(sql.text))
      this.mayRequireMessage = !/\bfalse\b/i.test(sql.text)
    if (/^(?:BEGIN|ATTACH|DETACH|USE|SET|RESET)$/.test(kind)) {
      if (isSuccess(actual)) await this.configure(sql, session)
      return undefined
    }
    if (!this.isUsedBy(sql, session)) return undefined
    const view = this.openView(session, isSuccess(actual) && kind !== 'CALL')
    const maintenance = findMaintenance(sql)
    if (maintenance) return this.maintain(maintenance, session, actual)
    if (listLakeCalls(sql).includes('add_data_files')) this.abandon('the case adds data files')
    if (kind.endsWith(' VIEW')) this.followView(sql, view, actual)
    if (KEEPS_TABLES.test(kind)) {
      if (changesSchema(kind) && !isSuccess(actual)) throw new Unmodelled(`${kind} is not modelled`)
      return undefined
    }
    if (actual.kind === 'error' && this.mayReject(kind, session, actual)) return undefined
    const run = () =>
      kind === 'SELECT' ? this.read(sql, view) : this.write(sql, { session, view, actual })
    const isValueError = actual.kind === 'error' && VALUE_ERRORS.test(actual.errorClass)
    // Either run throws Unmodelled if the mirror fails too.
    if (isValueError) await this.mirror.withoutOptimizer(run)
    return run()
  }

  /** Only the names of views are modelled. */
  private followView(sql: SqlText, view: LakeView, actual: Outcome): void {
    const { isConditional, isTemporary, alteration } = readDdl(sql.text) ?? {}
    const { parts } = sql.readPath(readTarget(sql.text)?.start ?? 0)
    const name = resolveName(parts, view)
    if (name && findTable(view.tables, name) && !isConditional && !isTemporary && !alteration)
      throw new Rejected('catalog', 'a table has that name')
    if (!isSuccess(actual)) return
    this.views.add(parts.at(-1) ?? '')
    if (alteration) this.views.add(normalizeIdentifier(alteration.value))
  }

  private async write(sql: SqlText, context: WriteContext): Promise<Outcome | undefined> {
    const { session, view, actual } = context
    if (volatileCall(sql.text) || STORAGE_DEPENDENT.some((word) => sql.has(word)))
      throw new Unmodelled('a write is not deterministic')
    const ddl = readDdl(sql.text)
    if (ddl) return this.define(resolveDdl(sql, ddl, view), context)
    const { tables, outcome } = await applyWrite(sql, view)
    if (isSuccess(actual)) this.store(session, tables)
    return outcome
  }

  private async define(statement: LakeDdl, { session, view, actual }: WriteContext) {
    if (actual.kind !== 'error') {
      this.store(session, await applyDdl(statement, view))
      return undefined
    }
    const isInTransaction = session.status === 'open'
    if (await mayRejectDdl(statement, view, { ...actual, isInTransaction })) return undefined
    await applyDdl(statement, view)
    return SUCCESS
  }

  private store(session: Session, tables: Tables): void {
    if (session.transaction) session.transaction.tables = tables
    else this.snapshots.head = tables
  }

  private async read(sql: SqlText, view: LakeView): Promise<Outcome | undefined> {
    if (listLakeCalls(sql).some((name) => /^(?:duckdb|pragma)_/.test(name))) return undefined
    const query = await rewriteForMirrorTables(sql, view)
    return query === sql.slice(0) ? undefined : this.mirror.run(query)
  }

  private mayReject(kind: string, session: Session, { errorClass, message }: Failure): boolean {
    if (/^(?:interrupt|out-of-memory)$/.test(errorClass)) return true
    if (kind !== 'SELECT' && (this.access?.isReadOnly || this.lacksCommitMessage(message)))
      return true
    if (changesSchema(kind)) return /conflict/i.test(message) && this.hasConcurrentWork(session)
    return (
      errorClass === 'not-implemented' ||
      /not (?:yet |currently )?supported|unsupported/i.test(message)
    )
  }

  private lacksCommitMessage(error: string): boolean {
    return this.mayRequireMessage && /Commit Information for the snapshot is required/i.test(error)
  }

  private maintain(operation: string, session: Session, actual: Outcome): Outcome | undefined {
    if (isDestructiveMaintenance(operation) && this.hasTransactions())
      this.abandon('snapshots or files were removed during a transaction')
    const isConflict = actual.kind === 'error' && /conflict/i.test(actual.message)
    if (isConflict && this.hasConcurrentWork(session)) return undefined
    // Invalid arguments are the case's fault. This prefix marks a failure of the client's own catalog queries.
    const isBroken = actual.kind === 'error' && /\bFailed to (?!cast value)/.test(actual.message)
    return isBroken && !this.access?.isReadOnly ? SUCCESS : undefined
  }

  private async finish(session: Session, kind: string, actual: Outcome) {
    const { transaction, status } = session
    session.transaction = undefined
    session.status = 'idle'
    if (!transaction || kind === 'ROLLBACK' || status === 'failed') return undefined
    const isConcurrent = transaction.snapshotId !== this.snapshots.newestId
    const isUnsupported =
      actual.kind === 'error' &&
      (MIXES_COMPACTION.test(actual.message) || this.lacksCommitMessage(actual.message))
    if (!isSuccess(actual)) return isConcurrent || isUnsupported ? undefined : SUCCESS
    const states = { base: transaction.base, own: transaction.tables, head: this.snapshots.head }
    this.snapshots.head = await mergeCommit(this.mirror, states)
    return undefined
  }

  private async configure(sql: SqlText, session: Session): Promise<void> {
    const { alias, path } = this.attachment
    const kind = statementKind(sql.text)
    const attached = readAttachment(sql)
    if (kind === 'BEGIN') {
      if (sql.has('READ ONLY')) this.abandon('read-only transactions are not modelled')
      session.status = 'open'
    } else if (kind === 'USE') {
      const [database, schema = 'main'] = sql.readPath(1).parts
      if (session.schema && database !== alias) this.abandon('the default schema is not known')
      session.schema = database === alias ? schema : undefined
    } else if (sql.word(1) === 'VARIABLE') await this.setVariable(sql, session)
    else if (attached?.alias === alias || attached?.path === path) this.attach(sql, attached)
    else if (kind === 'DETACH' && sql.name(sql.tokens.length - 1) === alias) {
      if (this.hasTransactions()) this.abandon('the lake was detached during a transaction')
      this.access = undefined
    } else if (/^(?:RE)?SET$/.test(kind) && !/\b(?:pg_|ducklake_|threads\b)/i.test(sql.text))
      this.abandon('a setting may change results')
  }

  private attach(sql: SqlText, { alias, path }: Attachment): void {
    const at = sql.find('SNAPSHOT_VERSION')
    const snapshotId = at < 0 ? undefined : Number(sql.name(at + 1))
    const isSame = alias === this.attachment.alias && path === this.attachment.path
    const isInTransaction = [...this.sessions.values()].some(({ status }) => status !== 'idle')
    if (!isSame || this.access || isInTransaction || sql.has('SNAPSHOT_TIME'))
      this.abandon('this form of ATTACH is not modelled')
    this.access = { snapshotId, isReadOnly: at >= 0 || sql.has('READ_ONLY') }
  }

  private async setVariable(sql: SqlText, session: Session): Promise<void> {
    try {
      if (sql.word(0) === 'RESET' || volatileCall(sql.text)) throw new Unmodelled()
      const view = this.isUsedBy(sql, session) && this.openView(session, true)
      const value = view ? await rewriteForMirrorTables(sql, view, 4) : sql.slice(4)
      session.variables.set(sql.name(2), `(${value})`)
    } catch (error) {
      if (!(error instanceof Unmodelled || error instanceof Rejected)) throw error
      session.variables.delete(sql.name(2))
    }
  }

  private isUsedBy(sql: SqlText, session: Session): boolean {
    if (!this.access) return false
    const { alias } = this.attachment
    const names = sql.listNames()
    if (names.includes(`__ducklake_metadata_${alias}`) && !isQuery(sql))
      this.abandon("the case changes the catalog's own tables")
    return session.schema !== undefined || names.includes(alias)
  }

  private openView(session: Session, isCertain: boolean): LakeView {
    const { mirror, snapshots, views } = this
    const pinnedId = this.access?.snapshotId
    const tables = pinnedId === undefined ? snapshots.head : snapshots.read(pinnedId)
    const newest = { tables, snapshotId: pinnedId ?? snapshots.newestId }
    if (session.status === 'open') {
      session.transaction ??= { ...newest, base: tables, isCertain }
      if (!session.transaction.isCertain && session.transaction.snapshotId !== newest.snapshotId)
        this.abandon('the snapshot of a transaction is not known')
      session.transaction.isCertain ||= isCertain
    }
    const { schema, variables, transaction = newest } = session
    const { alias } = this.attachment
    return { mirror, snapshots, views, alias, schema, variables, ...transaction }
  }

  /** Whether another session has an open transaction, or has committed since this session took its snapshot. */
  private hasConcurrentWork(session: Session): boolean {
    const { newestId } = this.snapshots
    if ((session.transaction?.snapshotId ?? newestId) !== newestId) return true
    return [...this.sessions.values()].some((other) => other !== session && other.transaction)
  }

  private hasTransactions(): boolean {
    return [...this.sessions.values()].some(({ transaction }) => transaction)
  }

  private abandon(because: string): never {
    this.lostBecause = because
    throw new Unmodelled(because)
  }
}

export function isQuery(sql: SqlText): boolean {
  return statementKind(sql.text) === 'SELECT' && findMaintenance(sql) === undefined
}
