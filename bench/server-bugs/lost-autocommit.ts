import type { TransactionStatus } from '../../src/core/outcome.js'
import { DelegatingSession } from '../../src/lab/delegating-session.js'
import type { EngineParameter, EngineResult, EngineSession } from '../../src/lab/engine.js'
import { splitStatements } from '../../src/sql/split.js'
import { isCommitOrRollback, statementKind } from '../../src/sql/statement-kind.js'
import type { Description } from '../../src/targets/duckdb/describe.js'
import type { WireMessage } from '../../src/wire/server/frame-reader.js'
import { readFrontendMessage } from '../../src/wire/server/frontend-message.js'

const DDL = /^(?:CREATE|ALTER|DROP)\b/
const WRITE = /^(?:INSERT|UPDATE|DELETE|MERGE)$/
const HARMLESS = /^(?:SELECT|SHOW|DESCRIBE|EXPLAIN|SET|RESET)\b/

/**
 * An extended-protocol batch that ends with DDL leaves autocommit off. The session looks idle, but
 * its single simple queries stay uncommitted until DDL, a batch or a transaction commits them.
 */
export class LostAutocommitSession extends DelegatingSession {
  private isOff = false
  private sentAs: 'single' | 'extended' | 'other' = 'other'
  private uncommitted: string[] = []

  constructor(
    inner: EngineSession,
    private readonly acted: () => void,
  ) {
    super(inner)
  }

  receive(frame: WireMessage): WireMessage {
    const message = readFrontendMessage(frame)
    if (message.kind === 'execute') this.sentAs = 'extended'
    if (message.kind === 'query') {
      const isSingle =
        splitStatements(message.sql).length === 1 && statementKind(message.sql) !== 'COPY'
      this.sentAs = isSingle ? 'single' : 'other'
    }
    return frame
  }

  override status(): TransactionStatus {
    return this.uncommitted.length > 0 ? 'I' : super.status()
  }

  override async describe(
    sql: string,
    types: readonly (string | undefined)[],
  ): Promise<Description> {
    await this.recover()
    return super.describe(sql, types)
  }

  override async execute(
    sql: string,
    parameters: readonly EngineParameter[],
  ): Promise<EngineResult> {
    await this.recover()
    const kind = statementKind(sql)
    const staysOff =
      this.isOff && this.sentAs === 'single' && kind !== 'BEGIN' && !isCommitOrRollback(kind)
    if (staysOff && WRITE.test(kind)) return this.writeUncommitted(sql)
    if (staysOff && HARMLESS.test(kind)) return super.execute(sql, parameters)
    const isOpen = this.uncommitted.splice(0).length > 0
    this.isOff = staysOff
    if (isOpen && !isCommitOrRollback(kind)) await super.execute('COMMIT', [])
    const result = await super.execute(sql, parameters)
    this.isOff ||= this.sentAs === 'extended' && DDL.test(kind) && super.status() === 'I'
    return result
  }

  private async writeUncommitted(sql: string): Promise<EngineResult> {
    const isFirst = this.uncommitted.length === 0
    if (isFirst) await super.execute('BEGIN', [])
    try {
      const result = await super.execute(sql, [])
      this.uncommitted.push(sql)
      this.acted()
      return result
    } catch (error) {
      if (isFirst) await super.execute('ROLLBACK', [])
      throw error
    }
  }

  /** An error aborts DuckDB's transaction, but in Doltgres it undoes only its own statement. */
  private async recover(): Promise<void> {
    if (this.uncommitted.length === 0 || super.status() !== 'E') return
    for (const sql of ['ROLLBACK', 'BEGIN', ...this.uncommitted]) await super.execute(sql, [])
  }
}
