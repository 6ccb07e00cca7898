import {
  type History,
  isNotSent,
  isSuccess,
  listResetSessions,
  type Notice,
  type Outcome,
  type Plan,
  type Profile,
  type Rows,
  type Statement,
  type StepRecord,
  splitStatements,
  statementKind,
  warningOfLoss,
  wireCanonical,
} from '../../src/building-blocks.js'
import type {
  CommitAttempt,
  CommitAttemptEnd,
  CommitProtocolTrace,
  FailedStep,
  LatestRead,
} from './attempts.js'
import {
  findResetCatalog,
  isCatalogCopy,
  isProbe,
  isSnapshotInsert,
  parseLatestSnapshotQuery,
  parseSnapshotIdClaim,
  type SnapshotIdClaim,
} from './statements.js'

interface OpenTransaction {
  readonly beganAt: number
  readonly isRepeatable: boolean
  readonly claims: readonly SnapshotIdClaim[]
  readonly failed: FailedStep | undefined
}

interface StatementResult {
  readonly session: string
  readonly stepIndex: number
  readonly sql: string
  readonly statement: Statement
  readonly outcome: Outcome
  readonly status: StepRecord['status']
  readonly warning: Notice | undefined
}

/** Extracts the commit protocol's events from a history, using only that history's responses. */
export function readHistory(plan: Plan, history: History, profile: Profile): CommitProtocolTrace {
  const reader = new Reader(profile)
  for (const [stepIndex, step] of plan.steps.entries()) {
    const record = history.records[stepIndex]
    if (!record) break
    if (step.kind === 'statement') reader.step(step.statement, record)
    for (const session of listResetSessions(step, record)) reader.leave(session, stepIndex)
  }
  return reader.finish(plan.steps.length)
}

/** After an error of these classes DuckDB keeps the transaction open. */
const COMPILE_ERRORS: ReadonlySet<string> = new Set([
  'parser',
  'binder',
  'catalog',
  'not-implemented',
])

class Reader {
  private readonly open = new Map<string, OpenTransaction>()
  private readonly attempts: CommitAttempt[] = []
  private readonly reads: LatestRead[] = []
  private readonly hollow: CommitProtocolTrace['hollow'][number][] = []
  private readonly atRisk: CommitProtocolTrace['atRisk'][number][] = []
  private readonly probes: CommitProtocolTrace['probes'][number][] = []
  private readonly copies: CommitProtocolTrace['copies'][number][] = []
  /** How many times each catalog's snapshots were reset. Ids from before and after a reset are unrelated. */
  private readonly renewals = new Map<string, number>()
  /**
   * Set if the endpoint reports "no transaction" right after BEGIN. Its transaction status is then
   * unreliable.
   */
  private isStatusUnreliable = false
  private skippedCount = 0

  constructor(private readonly profile: Profile) {}

  step(statement: Statement, record: StepRecord): void {
    const { session, stepIndex, status } = record
    // The client has no other mode to fall back to.
    if (record.modeRejection && isCatalogCopy(statement))
      this.copies.push({ stepIndex, failure: record.modeRejection })
    const warning = warningOfLoss(record)
    const texts = statement.delivery === 'copy' ? [] : splitStatements(statement.sql)
    const isBatch = texts.length > 1 && !this.open.has(session)
    const isOne = isBatch && this.profile.batches === 'transaction'
    if (isOne) this.begin(session, stepIndex, true)
    const [first] = record.outcomes
    if (texts.length === 1 && statementKind(statement.sql) === 'BEGIN' && isSuccess(first))
      this.isStatusUnreliable ||= status === 'I'
    for (const [at, outcome] of record.outcomes.entries()) {
      const sql = texts[at]?.text ?? statement.sql
      this.recordResult({ session, stepIndex, sql, statement, outcome, status, warning })
    }
    const isOver = isOne && status === 'I' && this.open.has(session)
    if (isOver) this.acknowledged(session, stepIndex, warning)
  }

  /** Closing a connection rolls back its transaction. */
  leave(session: string, stepIndex: number): void {
    if (this.open.has(session)) this.end(session, { kind: 'rolled-back', stepIndex })
  }

  finish(stepCount: number): CommitProtocolTrace {
    for (const session of this.open.keys()) this.leave(session, stepCount)
    const { attempts, reads, hollow, atRisk, probes, copies, skippedCount } = this
    return { attempts, reads, hollow, atRisk, probes, copies, skippedCount }
  }

  private recordResult(result: StatementResult): void {
    const { session, stepIndex, outcome } = result
    if (isNotSent(outcome)) return
    const kind = statementKind(result.sql)
    if (outcome.kind === 'unknown') this.lost(result)
    else if (kind === 'BEGIN' && isSuccess(outcome)) {
      this.begin(session, stepIndex, this.isRepeatable(result))
    } else if (kind === 'COMMIT') this.commit(result)
    else if (kind === 'ROLLBACK') {
      if (isSuccess(outcome)) this.end(session, this.endOf(session, stepIndex, 'rolled-back'))
    } else this.work(result)
  }

  private isRepeatable({ sql }: StatementResult): boolean {
    return (
      this.profile.statusAfterError === 'duckdb' || /\b(?:repeatable|serializable)\b/i.test(sql)
    )
  }

  private begin(session: string, beganAt: number, isRepeatable: boolean): void {
    this.open.set(session, { beganAt, isRepeatable, claims: [], failed: undefined })
  }

  private commit({ session, stepIndex, outcome, status, warning }: StatementResult): void {
    const transaction = this.open.get(session)
    if (!transaction) return
    if (outcome.kind === 'error') {
      // A client acts on the first error of its transaction.
      this.end(session, { kind: 'refused', stepIndex, failure: outcome, ...transaction.failed })
      return
    }
    const tag = isSuccess(outcome) ? outcome.tag : undefined
    const because = transaction.failed?.failure
    // Without a status, only a DuckDB error is known to abort a transaction. The server may also
    // raise its own errors.
    const isGuess =
      this.isStatusUnreliable && /^(?:internal|other)$/.test(because?.errorClass ?? '')
    if (isGuess && tag !== 'ROLLBACK') {
      this.end(session, { kind: 'unknown', stepIndex })
      return
    }
    if (because && status === 'I' && tag === 'COMMIT') this.hollow.push({ stepIndex, because, tag })
    this.acknowledged(session, stepIndex, warning)
  }

  /** A commit with a warning that it may be lost promises nothing: other sessions may or may not see it. */
  private acknowledged(session: string, stepIndex: number, warning: Notice | undefined): void {
    const end = this.endOf(session, stepIndex)
    const isAtRisk = end.kind === 'committed' && warning !== undefined
    const hasClaims = (this.open.get(session)?.claims.length ?? 0) > 0
    if (isAtRisk && hasClaims) this.atRisk.push({ stepIndex, warning })
    this.end(session, isAtRisk ? { kind: 'unknown', stepIndex } : end)
  }

  /** Returns how a transaction ended, given that its last statement succeeded. */
  private endOf(
    session: string,
    stepIndex: number,
    otherwise: 'committed' | 'rolled-back' = 'committed',
  ): CommitAttemptEnd {
    const failed = this.open.get(session)?.failed
    return failed ? { kind: 'refused', ...failed } : { kind: otherwise, stepIndex }
  }

  private end(session: string, end: CommitAttemptEnd): void {
    const transaction = this.open.get(session)
    this.open.delete(session)
    if (!transaction) return
    const { beganAt, claims } = transaction
    for (const claim of claims) this.attempts.push({ ...claim, session, beganAt, end })
  }

  private lost(result: StatementResult): void {
    const { session, stepIndex, sql, statement } = result
    const claim = this.claimIn(sql, statement)
    if (claim && !this.open.has(session)) this.begin(session, stepIndex, true)
    this.remember(session, claim)
    this.end(session, { kind: 'unknown', stepIndex })
  }

  private work(result: StatementResult): void {
    const { session, stepIndex, sql, statement, outcome, status } = result
    const claim = this.claimIn(sql, statement)
    if (!claim && outcome.kind !== 'error' && isSnapshotInsert(sql)) this.skippedCount += 1
    const isOpen = this.open.has(session)
    if (claim && !isOpen) this.begin(session, stepIndex, true)
    if (outcome.kind === 'error') this.failed(result, outcome)
    // If the transaction survives a failed INSERT, its COMMIT does not commit that snapshot.
    if (outcome.kind !== 'error' || this.open.get(session)?.failed) this.remember(session, claim)
    if (claim && !isOpen) this.end(session, this.endOf(session, stepIndex))
    const catalog = parseLatestSnapshotQuery(sql)
    const isRead = outcome.kind === 'rows' && !statement.wire?.describeOnly
    if (catalog !== undefined && isRead) this.read(result, catalog)
    const renewed = isSuccess(outcome) ? findResetCatalog(sql) : undefined
    if (renewed !== undefined) this.renewals.set(renewed, (this.renewals.get(renewed) ?? 0) + 1)
    if (status === undefined) this.leave(session, stepIndex)
  }

  private failed(
    { session, stepIndex, sql, statement, status }: StatementResult,
    failure: FailedStep['failure'],
  ) {
    const transaction = this.open.get(session)
    if (isCatalogCopy(statement)) this.copies.push({ stepIndex, failure })
    if (!transaction) return
    const isAlive = this.isStatusUnreliable
      ? COMPILE_ERRORS.has(failure.errorClass)
      : status === 'T'
    if (isProbe(sql) && !transaction.failed && !this.isStatusUnreliable && status !== undefined)
      this.probes.push({ stepIndex, failure, isTransactionAlive: isAlive })
    // An error after which the transaction stays open, such as a compile error in DuckDB, does not end the attempt.
    if (isAlive || transaction.failed) return
    this.open.set(session, { ...transaction, failed: { stepIndex, failure } })
  }

  private read({ session, stepIndex, outcome }: StatementResult, catalog: string): void {
    if (outcome.kind !== 'rows') return
    const transaction = this.open.get(session)
    this.reads.push({
      session,
      stepIndex,
      catalog: this.named(catalog),
      id: outcome.rows.length === 1 ? readSnapshotId(outcome) : undefined,
      rowCount: outcome.rows.length,
      beganAt: transaction?.beganAt ?? stepIndex,
      isRepeatable: transaction?.isRepeatable ?? false,
      isOwn: (transaction?.claims.length ?? 0) > 0,
    })
  }

  private remember(session: string, claim: SnapshotIdClaim | undefined): void {
    const transaction = this.open.get(session)
    if (!claim || !transaction) return
    this.open.set(session, { ...transaction, claims: [...transaction.claims, claim] })
  }

  private claimIn(sql: string, { params }: Statement): SnapshotIdClaim | undefined {
    const claim = parseSnapshotIdClaim(sql, params)
    return claim && { ...claim, catalog: this.named(claim.catalog) }
  }

  private named(catalog: string): string {
    return `${catalog}#${this.renewals.get(catalog) ?? 0}`
  }
}

/**
 * Reads the id from the first column of the only row, in text or binary format. Returns undefined
 * if it is not a number.
 */
function readSnapshotId({ columns, rows }: Rows): bigint | undefined {
  const cell = rows[0]?.[0]
  const type = columns[0]?.type
  if (typeof cell !== 'string' || !type) return undefined
  try {
    const text = wireCanonical(cell, type)
    return typeof text === 'string' && /^\d+$/.test(text) ? BigInt(text) : undefined
  } catch {
    // The cell is invalid for its type, for example a binary number in a text column. Other oracles
    // report that.
    return undefined
  }
}
