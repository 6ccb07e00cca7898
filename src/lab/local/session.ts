import type {
  DuckDBConnection,
  DuckDBMaterializedResult,
  DuckDBPreparedStatement,
} from '@duckdb/node-api'
import { AssertionFailure, assert } from '../../core/errors.js'
import type { TransactionStatus } from '../../core/outcome.js'
import { classifyDuckDBError } from '../../sql/duckdb-error.js'
import { splitStatements } from '../../sql/split.js'
import { controlsTransaction, statementKind } from '../../sql/statement-kind.js'
import { type Description, describeStatement } from '../../targets/duckdb/describe.js'
import { NOT_PREPARED, prepareStatement } from '../../targets/duckdb/prepare.js'
import { extractDuckDBMessage, Transaction } from '../../targets/duckdb/transaction.js'
import {
  EngineError,
  type EngineParameter,
  type EngineResult,
  type EngineSession,
} from '../engine.js'
import { makeAttachPathAbsolute } from './full-path.js'
import { bindParameters, inferNumericTypes } from './parameters.js'
import { readResult } from './read-result.js'

const INTERRUPT_AGAIN_MS = 10

export class LocalSession implements EngineSession {
  private readonly transaction: Transaction
  private running: Promise<unknown> | undefined
  private closed = false

  /** `onClose` is called once, before the connection closes. */
  constructor(
    private readonly connection: DuckDBConnection,
    private readonly onClose: () => void,
  ) {
    this.transaction = new Transaction(connection)
  }

  split(sql: string): Promise<readonly string[]> {
    return this.runTracked(sql, () => splitChecked(this.connection, sql))
  }

  describe(sql: string, declared: readonly (string | undefined)[]): Promise<Description> {
    if (controlsTransaction(statementKind(sql)))
      return Promise.resolve({ parameters: [], columns: undefined })
    return this.runTracked(sql, () => describeStatement(this.connection, sql, declared))
  }

  async execute(sql: string, parameters: readonly EngineParameter[]): Promise<EngineResult> {
    const result = await this.runTracked(sql, async () =>
      readResult(sql, await this.run(sql, parameters)),
    )
    return this.afterSuccess(sql, result)
  }

  status(): TransactionStatus {
    return this.transaction.status
  }

  /**
   * Interrupts repeatedly until the call ends, because DuckDB ignores an interrupt that arrives
   * before its query starts.
   */
  cancel(): void {
    const { running } = this
    if (!running) return
    const interrupt = () => this.transaction.interrupt()
    interrupt()
    const again = setInterval(interrupt, INTERRUPT_AGAIN_MS)
    const stop = () => clearInterval(again)
    running.then(stop, stop)
  }

  async close(): Promise<void> {
    if (this.closed) return
    this.closed = true
    this.cancel()
    await this.running?.catch(() => undefined)
    this.onClose()
    this.connection.disconnectSync()
  }

  private async run(
    sql: string,
    parameters: readonly EngineParameter[],
  ): Promise<DuckDBMaterializedResult> {
    if (parameters.length === 0) return this.connection.run(makeAttachPathAbsolute(sql))
    const prepared = await prepareStatement(this.connection, sql)
    if (!prepared) throw new Error(NOT_PREPARED)
    // Do this before binding. Afterwards, DuckDB reports the value's type instead of the inferred one.
    const numbers = inferNumericTypes(prepared, parameters)
    try {
      return await this.runBound(prepared, parameters)
    } catch (error) {
      if (!numbers || !isBinderError(error)) throw error
      return await this.runBound(prepared, numbers)
    } finally {
      prepared.destroySync()
    }
  }

  private async runBound(
    prepared: DuckDBPreparedStatement,
    parameters: readonly EngineParameter[],
  ): Promise<DuckDBMaterializedResult> {
    await bindParameters(this.connection, prepared, parameters)
    return prepared.run()
  }

  /**
   * In DuckDB, COMMIT of an aborted transaction succeeds and rolls back. It gets the tag ROLLBACK,
   * as in PostgreSQL.
   */
  private afterSuccess(sql: string, result: EngineResult): EngineResult {
    const wasFailed = this.transaction.status === 'E'
    this.transaction.succeeded(sql)
    const isRollback = wasFailed && statementKind(sql) === 'COMMIT'
    return isRollback ? { ...result, verb: 'ROLLBACK' } : result
  }

  /** Runs one call at a time. The promise is kept until the status is up to date, so that `close` can wait for it. */
  private runTracked<T>(sql: string, call: () => Promise<T>): Promise<T> {
    const run = this.guarded(sql, call).finally(() => {
      this.running = undefined
    })
    this.running = run
    return run
  }

  private async guarded<T>(sql: string, call: () => Promise<T>): Promise<T> {
    try {
      return await call()
    } catch (error) {
      if (error instanceof AssertionFailure) throw error
      const { message, errorClass } = await this.transaction.failed(sql, error)
      throw new EngineError(message, errorClass)
    }
  }
}

/** A binder error leaves the transaction intact, so a retry is harmless. */
function isBinderError(error: unknown): boolean {
  return classifyDuckDBError(extractDuckDBMessage(error)) === 'binder'
}

/**
 * Splits with our lexer and checks the result against DuckDB's count, because node-api only reports
 * the number of statements.
 */
async function splitChecked(connection: DuckDBConnection, sql: string): Promise<readonly string[]> {
  const texts = splitStatements(sql).map(({ text }) => text)
  if (texts.length === 0) return []
  const count = (await connection.extractStatements(sql)).count
  if (count === texts.length) return texts
  // DuckDB counts a PIVOT as several statements.
  let sum = 0
  for (const text of texts) sum += (await connection.extractStatements(text)).count
  assert(sum === count, `the text has ${count} statements for DuckDB and ${sum} for our lexer`)
  return texts
}
