import { readSentForm } from '../../../cases/import/trace/sent-form.js'
import type { Cell, Column, Outcome, Row, TransactionStatus } from '../../../core/outcome.js'
import { type Statement, statement } from '../../../core/statement.js'
import { classifyPgError } from '../../../targets/postgres-protocol/sqlstate.js'
import {
  type BackendMessage,
  countOfTag,
  parseAffectedRowCount,
  readMessage,
  stripCommandTagCounts,
} from '../../../wire/client/backend-message.js'
import { readDataRow } from '../../../wire/client/data-row.js'
import { type BufferedMessage, FrameReader } from '../../../wire/client/frame-reader.js'
import { WireViolation } from '../../../wire/client/wire-violation.js'
import { type Bind, readFrontendMessage } from '../../../wire/server/frontend-message.js'
import { decodeBindParameters } from '../../record/proxy/bound-parameters.js'
import { forgetClosed, splitWireMessages } from './exchange.js'
import { FIRST_USER_OID } from './same-response.js'

/** A prepared statement, as the server has described it. */
interface Described {
  readonly sql: string
  oids: readonly number[]
  columns?: readonly Column[]
}

/** A statement that a request executes or only prepares, with its outcomes. */
interface RequestedStatement {
  readonly statement: Statement
  readonly described?: Described
  readonly formats: readonly number[]
  /** The number of ReadyForQuery messages before its response. */
  readonly part: number
  readonly isQuery: boolean
  readonly isPrepared: boolean
  readonly outcomes: Outcome[]
}

/** A Describe that has no response yet. */
type Describing = Pick<RequestedStatement, 'part'> & { readonly of: Described | undefined }

export interface ReadExchange {
  /** In the same order for both servers. A statement that the server skipped has no outcomes. */
  readonly asked: readonly Pick<RequestedStatement, 'statement' | 'outcomes'>[]
  readonly status: TransactionStatus | undefined
}

interface BoundPortal {
  readonly bind: Bind
  readonly of: Described | undefined
}

const PREPARED_MAX = 100

/**
 * Parses one server's responses to an application's requests. There is one instance per session and
 * server.
 */
export class ResponseReader {
  private readonly statements = new Map<string, Described>()
  private readonly portals = new Map<string, BoundPortal>()
  /** Exchanges that define named statements or portals. They are parsed lazily. */
  private prepared: (readonly [request: Buffer, answer: Buffer])[] = []

  prepares(request: Buffer, answer: Buffer): void {
    this.prepared.push([request, answer])
    if (this.prepared.length > PREPARED_MAX) this.readPrepared()
  }

  /** Throws WireViolation if the response violates the protocol, and ProtocolError if the request does. */
  read(request: Buffer, answer: Buffer): ReadExchange {
    this.readPrepared()
    return this.readOne(request, answer)
  }

  private readPrepared(): void {
    for (const earlier of this.prepared.splice(0)) this.readOne(...earlier)
  }

  private readOne(request: Buffer, answer: Buffer): ReadExchange {
    const { asked, describes } = this.parseExchangeStatements(request)
    const reader = new FrameReader()
    reader.push(answer)
    const place = new ResponseCursor(asked, describes)
    for (let frame = reader.next(); frame; frame = reader.next()) place.take(frame)
    return { asked, status: place.status }
  }

  private parseExchangeStatements(request: Buffer) {
    const asked: RequestedStatement[] = []
    const describes: Describing[] = []
    const { portals } = this
    let part = 0
    let parsed: Described | undefined
    for (const { type, body } of splitWireMessages(request)) {
      if (type === 'S') {
        if (parsed && asked.every((one) => one.part !== part))
          asked.push({
            ...newRequestedStatement(statement(parsed.sql), part),
            described: parsed,
            isPrepared: true,
          })
        parsed = undefined
        part += 1
        continue
      }
      if (type === 'C') forgetClosed(body, this.statements, portals)
      if (!'QPBDE'.includes(type)) continue
      const message = readFrontendMessage({ type, body })
      if (message.kind === 'query') {
        asked.push({ ...newRequestedStatement(statement(message.sql), part), isQuery: true })
        part += 1
      } else if (message.kind === 'parse') {
        parsed = { sql: message.sql, oids: message.parameterOids }
        this.statements.set(message.name, parsed)
      } else if (message.kind === 'bind')
        portals.set(message.portal, { bind: message, of: this.statements.get(message.statement) })
      else if (message.kind === 'describe')
        describes.push({
          part,
          of:
            message.of === 'statement'
              ? this.statements.get(message.name)
              : portals.get(message.name)?.of,
        })
      else if (message.kind === 'execute') {
        const { bind, of } = portals.get(message.portal) ?? {}
        const formats = bind?.resultFormats ?? []
        asked.push({
          ...newRequestedStatement(buildBoundStatement(of, bind), part),
          described: of,
          formats,
        })
      }
    }
    return { asked, describes }
  }
}

export function readOrViolation(
  reader: ResponseReader,
  request: Buffer,
  answer: Buffer,
): ReadExchange | Outcome {
  try {
    return reader.read(request, answer)
  } catch (error) {
    if (error instanceof WireViolation) return error.asOutcome()
    throw error
  }
}

/** Parses an exchange into statements. Returns none if the response violates the protocol. */
export function parseExchangeStatements(
  ...what: Parameters<typeof readOrViolation>
): ReadExchange['asked'] {
  const read = readOrViolation(...what)
  return 'asked' in read ? read.asked : []
}

function newRequestedStatement(of: Statement, part: number): RequestedStatement {
  return { statement: of, part, formats: [], isQuery: false, isPrepared: false, outcomes: [] }
}

/**
 * Builds the statement for a Bind. Parameters with a known type stay parameters; the others become
 * literals.
 */
function buildBoundStatement(of: Described | undefined, bind: Bind | undefined): Statement {
  if (!of || !bind) return statement('')
  const params = decodeBindParameters(bind, of.oids)
  const fields = { sql: of.sql, delivery: 'extended', params }
  const { sql, sent } = readSentForm(fields, 'the application')
  return statement(sql, { delivery: 'extended', ...sent })
}

/** Walks through a response's messages and assigns each to its statement. */
class ResponseCursor {
  status: TransactionStatus | undefined
  private at = 0
  private part = 0
  private columns: readonly Column[] | undefined
  private rows: Row[] = []

  constructor(
    private readonly asked: readonly RequestedStatement[],
    private describes: readonly Describing[],
  ) {}

  take(frame: BufferedMessage): void {
    if (frame.type === 'D'.charCodeAt(0)) this.row(frame)
    else if (frame.type === 'd'.charCodeAt(0)) this.copied(frame)
    else this.message(readMessage(frame))
  }

  private get current(): RequestedStatement | undefined {
    return this.asked[this.at]
  }

  private message(message: BackendMessage): void {
    const { kind } = message
    if (kind === 'parameter-description') {
      const described = this.describes[0]?.of
      if (described) described.oids = message.oids
    } else if (kind === 'row-description') this.described(message.columns)
    else if (kind === 'no-data') this.described(undefined)
    else if (kind === 'command-complete') this.completed(message.tag)
    else if (kind === 'portal-suspended' || kind === 'empty-query') this.completed(undefined)
    else if (kind === 'error') {
      const { sqlstate, message: text } = message.report
      const errorClass = classifyPgError(sqlstate, text)
      this.current?.outcomes.push({ kind: 'error', errorClass, sqlstate, message: text })
    } else if (kind === 'ready') {
      this.status = message.status
      this.ready()
    }
  }

  /** In a simple query, a RowDescription starts a result. Otherwise it answers a Describe. */
  private described(columns: readonly Column[] | undefined): void {
    const { current } = this
    const known = columns?.map(normalizeUserType)
    if (current?.isQuery) this.columns = known
    else {
      const described = this.describes[0]?.of
      this.describes = this.describes.slice(1)
      if (described) described.columns = known
      if (current?.isPrepared)
        current.outcomes.push(
          known
            ? { kind: 'rows', columns: known, rows: [] }
            : { kind: 'done', affected: undefined },
        )
    }
  }

  private get columnsHere(): readonly Column[] {
    const { described, formats = [] } = this.current ?? {}
    this.columns ??= described?.columns?.map((column, at) =>
      applyFormatCode(column, formats.length === 1 ? formats[0] : formats[at]),
    )
    return this.columns ?? []
  }

  private row(frame: BufferedMessage): void {
    const isBinary = this.columnsHere.map(
      ({ type }) => type.kind === 'pg' && type.format === 'binary',
    )
    this.rows.push(readDataRow(frame, isBinary))
  }

  private copied({ buffer, body, end }: BufferedMessage): void {
    this.columns ??= [{ name: '', type: { kind: 'pg', oid: 0, modifier: -1 } }]
    this.rows.push([buffer.toString('latin1', body, end)] satisfies Cell[])
  }

  private completed(tag: string | undefined): void {
    const { current } = this
    const hasRows = this.columns !== undefined || (!current?.isQuery && current?.described?.columns)
    const verb = tag === undefined ? undefined : stripCommandTagCounts(tag)
    current?.outcomes.push(
      hasRows
        ? {
            kind: 'rows',
            columns: this.columnsHere,
            rows: this.rows,
            tag: verb,
            ...(tag !== undefined && { count: countOfTag(tag) }),
          }
        : {
            kind: 'done',
            affected: tag === undefined ? undefined : parseAffectedRowCount(tag),
            tag: verb,
          },
    )
    this.columns = undefined
    this.rows = []
    if (!current?.isQuery) this.at += 1
  }

  /** After an error the server skips what comes before the next Sync. */
  private ready(): void {
    this.part += 1
    while (this.current && this.current.part < this.part) this.at += 1
    this.describes = this.describes.filter(({ part }) => part >= this.part)
    this.columns = undefined
    this.rows = []
  }
}

function applyFormatCode({ name, type }: Column, format: number | undefined): Column {
  if (type.kind !== 'pg') return { name, type }
  const { format: _, ...rest } = type
  return { name, type: format === 1 ? { ...rest, format: 'binary' } : rest }
}

/** Normalizes the OID of a user-defined type, which differs between servers. */
function normalizeUserType({ name, type }: Column): Column {
  if (type.kind !== 'pg' || type.oid < FIRST_USER_OID) return { name, type }
  return { name, type: { ...type, oid: FIRST_USER_OID } }
}
