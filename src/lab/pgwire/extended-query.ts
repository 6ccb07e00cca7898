import { unreachable } from '../../core/errors.js'
import { splitStatements } from '../../sql/split.js'
import type { Description } from '../../targets/duckdb/describe.js'
import type { Bind, FrontendMessage, Parse } from '../../wire/server/frontend-message.js'
import {
  buildDataRow,
  buildEmptyMessage,
  buildParameterDescription,
  buildRowDescription,
} from '../../wire/server/messages.js'
import { ProtocolError } from '../../wire/server/protocol-error.js'
import type { EngineResult } from '../engine.js'
import { bindParameters, buildProtocolViolation } from './bind-parameters.js'
import type { ServedClient } from './connection.js'
import { parseCopyIn } from './copy-in.js'
import { executeCopy, parseCopyOut } from './copy-out.js'
import { getDuckDBTypeForOid, getParameterOid } from './formats/parameters.js'
import {
  buildWireColumns,
  checkDescribed,
  encodeRow,
  type Portal,
  type PreparedStatement,
} from './portal.js'

const COPIED: EngineResult = { columns: undefined, rows: [], verb: 'COPY', affected: undefined }

type Described = Extract<FrontendMessage, { readonly kind: 'describe' }>
type Executed = Extract<FrontendMessage, { readonly kind: 'execute' }>

/** The extended query protocol: prepared statements and portals of one connection. */
export class ExtendedQuery {
  private readonly portals = new Map<string, Portal>()
  private readonly statements = new Map<string, PreparedStatement>()

  constructor(private readonly options: ServedClient) {}

  async answer(message: FrontendMessage): Promise<void> {
    switch (message.kind) {
      case 'parse':
        return this.parse(message)
      case 'bind':
        return this.bind(message)
      case 'describe':
        return message.of === 'statement'
          ? this.describeStatement(message)
          : this.describePortal(message)
      case 'execute':
        return this.execute(message)
      case 'close':
        if (message.of === 'portal') this.portals.delete(message.name)
        else this.deallocate(message.name)
        return this.options.connection.send(buildEmptyMessage('3'))
      case 'flush':
        return this.options.connection.flush()
      // The remaining messages of a COPY that has failed are ignored.
      case 'copy-data':
      case 'copy-done':
      case 'copy-fail':
        return
      case 'query':
      case 'sync':
      case 'terminate':
        throw buildProtocolViolation(`${message.kind} is no message of the extended protocol`)
      default:
        return unreachable(message)
    }
  }

  /**
   * Closes portals if the transaction has ended, and marks descriptions as stale, because other
   * sessions may change the tables.
   */
  endOfBatch(): void {
    if (this.options.session.status() === 'I') this.portals.clear()
    for (const statement of this.statements.values()) statement.fresh = false
  }

  /** A simple query replaces the unnamed statement and the unnamed portal. */
  forgetUnnamed(): void {
    this.statements.delete('')
    this.portals.delete('')
  }

  /**
   * Removes a statement and its portals, or all statements if `name` is undefined. Returns false if
   * the name is unknown.
   */
  deallocate(name: string | undefined): boolean {
    if (name === undefined) {
      this.statements.clear()
      this.portals.clear()
      return true
    }
    const statement = this.statements.get(name)
    for (const [portalName, portal] of this.portals) {
      if (portal.statement === statement) this.portals.delete(portalName)
    }
    return this.statements.delete(name)
  }

  private async parse({ name, sql, parameterOids }: Parse): Promise<void> {
    if (name !== '' && this.statements.has(name)) {
      throw new ProtocolError(`prepared statement "${name}" already exists`, '42P05', false)
    }
    this.statements.delete(name)
    const texts = splitStatements(sql)
    if (texts.length > 1) {
      const message = 'cannot insert multiple commands into a prepared statement'
      throw new ProtocolError(message, '42601', false)
    }
    const text = texts[0]?.text
    const { parameters, columns } =
      text === undefined
        ? { parameters: [], columns: undefined }
        : await this.describeSql(text, parameterOids)
    this.statements.set(name, {
      sql: text,
      parameterOids,
      parameterTypes: parameters,
      columns,
      fresh: true,
      describedOids: undefined,
    })
    this.options.connection.send(buildEmptyMessage('1'))
  }

  /** A COPY is described without columns, because its rows are sent without a description. */
  private async describeSql(sql: string, parameterOids: readonly number[]): Promise<Description> {
    if (parseCopyIn(sql)) return { parameters: [], columns: undefined }
    const copied = parseCopyOut(sql)
    const found = await this.options.session.describe(
      copied?.query ?? sql,
      parameterOids.map(getDuckDBTypeForOid),
    )
    return copied === undefined ? found : { parameters: [], columns: undefined }
  }

  private bind(message: Bind): void {
    const { portal: name, resultFormats: formats } = message
    const statement = this.statement(message.statement)
    if (name !== '' && this.portals.has(name)) {
      throw new ProtocolError(`portal "${name}" already exists`, '42P03', false)
    }
    this.portals.delete(name)
    const parameters = bindParameters(message, statement)
    const columns = statement.columns ?? []
    if (formats.length > 1 && formats.length !== columns.length) {
      throw buildProtocolViolation(
        `bind message has ${formats.length} result formats but query has ${columns.length} columns`,
      )
    }
    buildWireColumns(columns, formats)
    const unused = { describedOids: undefined, running: undefined }
    this.portals.set(name, { statement, parameters, formats, ...unused })
    this.options.connection.send(buildEmptyMessage('2'))
  }

  private describeStatement({ name }: Described): void {
    const statement = this.statement(name)
    const oids = statement.parameterTypes.map(
      (type, index) => statement.parameterOids[index] || getParameterOid(type),
    )
    this.options.connection.send(buildParameterDescription(oids))
    statement.describedOids = this.sendColumns(statement, [])
  }

  private async describePortal({ name }: Described): Promise<void> {
    const portal = this.portal(name)
    const { statement } = portal
    if (!statement.fresh && statement.sql !== undefined) {
      const { columns } = await this.describeSql(statement.sql, statement.parameterOids)
      statement.columns = columns
      statement.fresh = true
    }
    portal.describedOids = this.sendColumns(statement, portal.formats)
  }

  /** Sends RowDescription or NoData, and returns the column OIDs. */
  private sendColumns(
    { columns }: PreparedStatement,
    formats: readonly number[],
  ): readonly number[] | undefined {
    const wire = columns && buildWireColumns(columns, formats)
    this.options.connection.send(wire ? buildRowDescription(wire) : buildEmptyMessage('n'))
    return wire?.map(({ oid }) => oid)
  }

  private async execute({ portal: name, rowsMax }: Executed): Promise<void> {
    const portal = this.portal(name)
    const { sql } = portal.statement
    if (sql === undefined) return this.options.connection.send(buildEmptyMessage('I'))
    if (portal.running) {
      if (!portal.running.result.columns) {
        throw new ProtocolError(`portal "${name}" cannot be run`, '55000', false)
      }
    } else {
      if (await executeCopy(sql, this.options)) {
        portal.running = { result: COPIED, columns: [], next: 0 }
        return
      }
      portal.running = await this.start(portal, sql)
    }
    await this.sendRows(portal.running, rowsMax)
  }

  private async start(portal: Portal, sql: string): Promise<NonNullable<Portal['running']>> {
    const { session } = this.options
    const wasOpen = session.status() !== 'I'
    const result = await session.execute(sql, portal.parameters)
    if (wasOpen && session.status() === 'I') this.portals.clear()
    const columns = buildWireColumns(result.columns ?? [], portal.formats)
    checkDescribed(portal.describedOids ?? portal.statement.describedOids, columns)
    return { result, columns, next: 0 }
  }

  /** Sends at most `rowsMax` rows (0: all). A portal read exactly to its end is suspended, as in PostgreSQL. */
  private async sendRows(running: NonNullable<Portal['running']>, rowsMax: number): Promise<void> {
    const { result, columns } = running
    const { connection } = this.options
    const start = running.next
    const end = rowsMax > 0 ? Math.min(start + rowsMax, result.rows.length) : result.rows.length
    for (; running.next < end; running.next += 1) {
      connection.send(buildDataRow(encodeRow(columns, result.rows[running.next] ?? [])))
      await connection.flushIfLarge()
    }
    const sent = end - start
    if (rowsMax > 0 && sent === rowsMax) return connection.send(buildEmptyMessage('s'))
    connection.complete(result.verb, countOf(result, sent))
  }

  private statement(name: string): PreparedStatement {
    const statement = this.statements.get(name)
    if (statement) return statement
    throw new ProtocolError(`prepared statement "${name}" does not exist`, '26000', false)
  }

  private portal(name: string): Portal {
    const portal = this.portals.get(name)
    if (portal) return portal
    throw new ProtocolError(`portal "${name}" does not exist`, '34000', false)
  }
}

/** When paging, PostgreSQL's tag counts only the rows of the last page, even for a write with RETURNING. */
function countOf({ rows, affected }: EngineResult, sent: number): number {
  return sent === rows.length ? (affected ?? sent) : sent
}
