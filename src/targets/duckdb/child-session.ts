import type { DuckDBConnection, DuckDBPreparedStatement } from '@duckdb/node-api'
import { isSuccess, type Outcome, type Reply, type TransactionStatus } from '../../core/outcome.js'
import type { Parameter, Statement } from '../../core/statement.js'
import { isCopyFromStdin } from '../../sql/copy-from-stdin.js'
import { readLeadingWords, significantTokens, wordOf } from '../../sql/lexer.js'
import { takeRequiredParameters } from '../../sql/parameters.js'
import { splitStatements } from '../../sql/split.js'
import { isSelectOrDml } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { ParameterBinder } from './bind-parameters.js'
import { copyIn } from './copy-in/copy-in.js'
import { describeStatement } from './describe.js'
import { keepFirstPageIfAbandoned } from './first-page.js'
import { NOT_PREPARED } from './prepare.js'
import { readResult, toOutcomeColumns } from './read-result.js'
import { extractDuckDBMessage, Transaction } from './transaction.js'

/** The kinds besides SELECT and DML whose command tag is the kind itself. For other kinds, servers return different tags. */
const CERTAIN = new Set([
  ...['BEGIN', 'COMMIT', 'ROLLBACK'],
  ...['TABLE', 'VIEW', 'INDEX', 'SCHEMA', 'SEQUENCE', 'TYPE'].flatMap((object) => [
    `CREATE ${object}`,
    `DROP ${object}`,
    `ALTER ${object}`,
  ]),
])

/**
 * Returns PostgreSQL's command tag if it is unambiguous. A COMMIT in an aborted transaction has the
 * tag ROLLBACK.
 */
function inferCommandTag(sql: string, before: TransactionStatus): string | undefined {
  const kind = statementKind(sql)
  if (kind === 'COMMIT' && before === 'E') return 'ROLLBACK'
  return (isSelectOrDml(kind) || CERTAIN.has(kind)) && !isSpecial(kind, sql) ? kind : undefined
}

/** PostgreSQL tags CREATE TABLE AS as SELECT, and does not tag START TRANSACTION as BEGIN. */
function isSpecial(kind: string, sql: string): boolean {
  if (kind === 'BEGIN') return readLeadingWords(sql, 1)[0] === 'START'
  return kind === 'CREATE TABLE' && significantTokens(sql).some((token) => wordOf(token) === 'AS')
}

/** Maximum number of prepared statements that a session caches; the oldest is evicted first. */
const PREPARED_STATEMENTS_MAX = 64

const INTERRUPT_AGAIN_MS = 100

export interface SendRequest {
  readonly sql: string
  readonly params: readonly Parameter[]
  readonly delivery: Statement['delivery']
  readonly wire?: Statement['wire']
  readonly copyData?: Statement['copyData']
}

export interface SessionOptions {
  readonly binder: ParameterBinder
  /** See DuckDBTargetOptions. */
  readonly reusesPrepared: boolean
}

export class ChildSession {
  private readonly transaction: Transaction
  private readonly prepared = new Map<string, DuckDBPreparedStatement>()

  constructor(
    private readonly connection: DuckDBConnection,
    private readonly options: SessionOptions,
  ) {
    this.transaction = new Transaction(connection)
  }

  async send(request: SendRequest): Promise<Reply> {
    const stopInterrupts = this.interruptAfter(request.wire?.cancelAfterMs)
    try {
      const outcomes = await this.outcomesOf(request)
      const { status } = this.transaction
      return { outcomes: outcomes.map((o) => keepFirstPageIfAbandoned(o, request.wire)), status }
    } finally {
      stopInterrupts()
    }
  }

  /** Interrupts repeatedly, because DuckDB ignores an interrupt that comes before the statement has begun to run. */
  interruptAfter(delayMs: number | undefined): () => void {
    if (delayMs === undefined) return () => undefined
    let timer = setTimeout(() => {
      this.transaction.interrupt()
      timer = setInterval(() => this.transaction.interrupt(), INTERRUPT_AGAIN_MS)
    }, delayMs)
    return () => clearTimeout(timer)
  }

  get isIdle(): boolean {
    return this.transaction.status === 'I'
  }

  close(): void {
    for (const prepared of this.prepared.values()) prepared.destroySync()
    this.connection.closeSync()
  }

  private async outcomesOf(request: SendRequest): Promise<readonly Outcome[]> {
    const { delivery, params } = request
    if (delivery === 'pipeline') return this.runPipeline(request)
    const isQuery = delivery === 'simple' || delivery === 'copy'
    return isQuery && params.length === 0 ? this.runAll(request) : [await this.runOne(request)]
  }

  /**
   * Runs the statements of a query string until the first error. Nothing runs if any part has a
   * syntax error.
   */
  private async runAll({ sql, wire, copyData }: SendRequest): Promise<Outcome[]> {
    const slices = splitStatements(sql)
    if (slices.length === 0) return [{ kind: 'done', affected: undefined }]
    if (slices.length > 1) {
      const parsed = slices.filter(({ text }) => !isCopyFromStdin(text))
      const failure = await this.parseError(parsed.map(({ text }) => text).join(';\n'))
      if (failure) return [failure]
    }
    const outcomes: Outcome[] = []
    let data = copyData
    for (const slice of slices) {
      const text = slices.length === 1 ? sql : slice.text
      const isCopyIn = isCopyFromStdin(slice.text)
      const run = async () =>
        isCopyIn
          ? copyIn(this.connection, slice.text, { copyData: data, wire })
          : readResult(await this.connection.run(text), text)
      const outcome = wire?.describeOnly
        ? await this.describe(text, [])
        : await this.attempt(slice.text, run)
      if (isCopyIn) data = undefined
      outcomes.push(outcome)
      if (outcome.kind === 'error') break
    }
    return outcomes
  }

  private async parseError(sql: string): Promise<Outcome | undefined> {
    try {
      await this.connection.extractStatements(sql)
      return undefined
    } catch (error) {
      return this.transaction.failed(sql, error, { isExecuted: false })
    }
  }

  /** Runs each statement separately. Stops at the first error unless each statement has its own Sync. */
  private async runPipeline(request: SendRequest): Promise<Outcome[]> {
    const slices = splitStatements(request.sql)
    if (slices.length <= 1) return [await this.runOne(request)]
    const outcomes: Outcome[] = []
    let { copyData } = request
    for (const { text } of slices) {
      const params = takeRequiredParameters(text, request.params)
      const outcome = await this.runOne({ ...request, sql: text, params, copyData })
      if (isCopyFromStdin(text)) copyData = undefined
      outcomes.push(outcome)
      if (outcome.kind === 'error' && request.wire?.sync !== 'each') break
    }
    return outcomes
  }

  private async runOne(request: SendRequest): Promise<Outcome> {
    const { sql, params, delivery, wire } = request
    const text = splitStatements(sql)[0]?.text
    if (text === undefined) return { kind: 'done', affected: undefined }
    if (wire?.describeOnly) return this.describe(sql, params)
    if (isCopyFromStdin(text))
      return this.attempt(text, () => copyIn(this.connection, text, request))
    const isKept = delivery === 'prepared' && this.options.reusesPrepared
    return this.attempt(text, async () => {
      const prepared = isKept ? await this.keptStatement(request) : await this.prepare(request)
      if (!prepared) return readResult(await this.connection.run(sql))
      try {
        await this.options.binder.bind(prepared, params)
        return readResult(await prepared.run(), text)
      } finally {
        if (!isKept) prepared.destroySync()
      }
    })
  }

  /**
   * Returns undefined if DuckDB expands the statement into several, as for PIVOT, and so cannot
   * prepare it.
   */
  private async prepare({
    sql,
    params,
  }: SendRequest): Promise<DuckDBPreparedStatement | undefined> {
    try {
      return await this.connection.prepare(sql)
    } catch (error) {
      if (params.length === 0 && extractDuckDBMessage(error) === NOT_PREPARED) return undefined
      throw error
    }
  }

  private async describe(sql: string, params: readonly Parameter[]): Promise<Outcome> {
    const [first, ...others] = splitStatements(sql)
    const text = first?.text ?? ''
    if (isCopyFromStdin(text)) return { kind: 'done', affected: undefined }
    const describe = async (): Promise<Outcome> => {
      if (others.length > 0) throw new Error(NOT_PREPARED)
      const types = params.map(({ type }) => type)
      const { columns } = await describeStatement(this.connection, text, types)
      return columns === undefined
        ? { kind: 'done', affected: undefined }
        : { kind: 'rows', columns: toOutcomeColumns(columns), rows: [] }
    }
    return this.attempt(text, describe, { isExecuted: false })
  }

  private async keptStatement(request: SendRequest): Promise<DuckDBPreparedStatement | undefined> {
    const { sql } = request
    const known = this.prepared.get(sql)
    if (known) return known
    const prepared = await this.prepare(request)
    if (!prepared) return undefined
    if (this.prepared.size >= PREPARED_STATEMENTS_MAX) this.dropOldest()
    this.prepared.set(sql, prepared)
    return prepared
  }

  private dropOldest(): void {
    for (const [sql, prepared] of this.prepared) {
      prepared.destroySync()
      this.prepared.delete(sql)
      return
    }
  }

  private async attempt(
    sql: string,
    run: () => Promise<Outcome>,
    { isExecuted } = { isExecuted: true },
  ): Promise<Outcome> {
    try {
      const outcome = await run()
      if (!isExecuted) return outcome
      const tag = inferCommandTag(sql, this.transaction.status)
      this.transaction.succeeded(sql)
      return tag !== undefined && isSuccess(outcome) ? { ...outcome, tag } : outcome
    } catch (error) {
      return this.transaction.failed(sql, error, { isExecuted })
    }
  }
}
