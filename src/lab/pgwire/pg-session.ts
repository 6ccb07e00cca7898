import { hasCopyFromStdin } from '../../sql/copy-from-stdin.js'
import { splitStatements } from '../../sql/split.js'
import { type FrontendMessage, readFrontendMessage } from '../../wire/server/frontend-message.js'
import {
  buildDataRow,
  buildEmptyMessage,
  buildErrorResponse,
  buildReadyForQuery,
  buildRowDescription,
} from '../../wire/server/messages.js'
import { ProtocolError } from '../../wire/server/protocol-error.js'
import { EngineError, type EngineResult, type EngineSession } from '../engine.js'
import type { Connection, ServedClient } from './connection.js'
import { executeCopy, hasCopyOut } from './copy-out.js'
import { CursorSession } from './cursors.js'
import { DialectSession } from './dialect.js'
import { ExtendedQuery } from './extended-query.js'
import { buildWireColumns, encodeRow } from './portal.js'
import { sqlstateOf } from './sqlstate.js'

const CANCEL_AGAIN_MS = 10

/** When one of these messages fails, everything is skipped until a Sync. */
const EXTENDED = new Set<FrontendMessage['kind']>(['parse', 'bind', 'describe', 'execute', 'close'])

/** Serves an authenticated client until it disconnects. Messages are handled one at a time, in order. */
export class PgSession implements ServedClient {
  private readonly extended: ExtendedQuery
  readonly session: EngineSession
  private skipping = false
  private cancelling: NodeJS.Timeout | undefined
  private isClosed = false

  constructor(
    readonly connection: Connection,
    session: EngineSession,
    open: () => Promise<EngineSession>,
  ) {
    this.session = new CursorSession(
      new DialectSession(session, open, (name) => this.extended.deallocate(name)),
    )
    this.extended = new ExtendedQuery(this)
  }

  /**
   * Interrupts repeatedly until the response is complete, because DuckDB ignores an interrupt that
   * arrives before its query starts.
   */
  cancel(): void {
    if (this.connection.isWaiting || this.isClosed) return
    this.session.cancel()
    clearInterval(this.cancelling)
    this.cancelling = setInterval(() => this.session.cancel(), CANCEL_AGAIN_MS)
  }

  async close(): Promise<void> {
    this.isClosed = true
    clearInterval(this.cancelling)
    await this.session.close()
  }

  async run(): Promise<void> {
    this.ready()
    for (;;) {
      const frame = await this.connection.messageFrame()
      const message = frame && readFrontendMessage(frame)
      if (!message || message.kind === 'terminate') return
      await this.answer(message)
    }
  }

  private async answer(message: FrontendMessage): Promise<void> {
    if (message.kind === 'sync') return this.sync()
    if (this.skipping) return
    try {
      if (message.kind === 'query') await this.simpleQuery(message.sql)
      else await this.extended.answer(message)
    } catch (error) {
      this.failed(error, message.kind)
    }
    if (message.kind === 'query') this.ready()
  }

  private sync(): void {
    this.skipping = false
    this.ready()
  }

  private ready(): void {
    clearInterval(this.cancelling)
    this.extended.endOfBatch()
    this.connection.send(buildReadyForQuery(this.session.status()))
  }

  private failed(error: unknown, kind: FrontendMessage['kind']): void {
    if (error instanceof EngineError) {
      const report = { sqlstate: sqlstateOf(error), message: error.message }
      this.connection.send(buildErrorResponse({ severity: 'ERROR', ...report }))
    } else if (error instanceof ProtocolError && !error.fatal) {
      const { sqlstate, message } = error
      this.connection.send(buildErrorResponse({ severity: 'ERROR', sqlstate, message }))
    } else throw error
    this.skipping = EXTENDED.has(kind)
  }

  /** As in DuckDB, each statement autocommits, and the first error skips the rest. */
  private async simpleQuery(sql: string): Promise<void> {
    this.extended.forgetUnnamed()
    // DuckDB's parser rejects some COPY forms that PostgreSQL clients send, such as `(FORMAT BINARY)`.
    const texts =
      hasCopyFromStdin(sql) || hasCopyOut(sql)
        ? splitStatements(sql).map(({ text }) => text)
        : await this.session.split(sql)
    if (texts.length === 0) this.connection.send(buildEmptyMessage('I'))
    for (const text of texts) await this.oneStatement(text)
  }

  private async oneStatement(text: string): Promise<void> {
    if (await executeCopy(text, this)) return
    await this.sendResult(await this.session.execute(text, []))
  }

  private async sendResult({ columns, rows, verb, affected }: EngineResult): Promise<void> {
    const { connection } = this
    if (columns) {
      const wire = buildWireColumns(columns, [])
      connection.send(buildRowDescription(wire))
      for (const row of rows) {
        connection.send(buildDataRow(encodeRow(wire, row)))
        await connection.flushIfLarge()
      }
    }
    connection.complete(verb, affected ?? rows.length)
  }
}
