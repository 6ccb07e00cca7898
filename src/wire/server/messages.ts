import type { TransactionStatus } from '../../core/outcome.js'
import type { WireMessage } from './frame-reader.js'
import { type Bind, readFrontendMessage } from './frontend-message.js'
import { MessageReader } from './message-reader.js'
import { MessageWriter } from './message-writer.js'

/** Serializes a message: its type (absent in a startup packet), length and body. */
export function serializeMessage({ type, body }: WireMessage): Buffer {
  const head = Buffer.alloc(type.length + 4)
  head.write(type, 'latin1')
  head.writeInt32BE(body.length + 4, type.length)
  return Buffer.concat([head, body])
}

export function buildWireMessage(
  type: string,
  write: (writer: MessageWriter) => void = () => undefined,
): WireMessage {
  const writer = new MessageWriter()
  write(writer)
  return { type, body: writer.take() }
}

export function buildQueryMessage(sql: string): WireMessage {
  return buildWireMessage('Q', (writer) => writer.cstring(sql))
}

/** Builds a CommandComplete. */
export function buildCommandComplete(tag: string): WireMessage {
  return buildWireMessage('C', (writer) => writer.cstring(tag))
}

/** Builds a ReadyForQuery. */
export function buildReadyForQuery(status: TransactionStatus): WireMessage {
  return buildWireMessage('Z', (writer) => writer.uint8(status.charCodeAt(0)))
}

/**
 * Builds a message without a body: ParseComplete (1), BindComplete (2), CloseComplete (3),
 * EmptyQueryResponse (I), CopyDone (c), NoData (n) or PortalSuspended (s).
 */
export function buildEmptyMessage(type: '1' | '2' | '3' | 'I' | 'c' | 'n' | 's'): WireMessage {
  return buildWireMessage(type)
}

export function buildParameterDescription(oids: readonly number[]): WireMessage {
  return buildWireMessage('t', (writer) => {
    writer.uint16(oids.length)
    for (const oid of oids) writer.uint32(oid)
  })
}

/** Builds a CopyInResponse (G) or CopyOutResponse (H). The protocol treats CSV as text format (0). */
export function copyResponse(type: 'G' | 'H', columnCount: number, format: 0 | 1): WireMessage {
  return buildWireMessage(type, (writer) => {
    writer.uint8(format).uint16(columnCount)
    for (let column = 0; column < columnCount; column += 1) writer.int16(format)
  })
}

/** The tag in a CommandComplete; undefined for any other message. */
export function readCommandTag({ type, body }: WireMessage): string | undefined {
  return type === 'C' ? new MessageReader(body).cstring() : undefined
}

/**
 * A key for the parts of a message that determine the shape of its response. It ignores statement
 * and portal names.
 */
export function getResponseShapeKey(frame: WireMessage): string {
  const message = readFrontendMessage(frame)
  return message.kind === 'bind' ? `B${message.resultFormats}` : frame.type
}

/** The transaction status in a ReadyForQuery. */
export function readTransactionStatus({ body }: WireMessage): TransactionStatus {
  return String.fromCharCode(body[0] ?? 0) as TransactionStatus
}

/** The SQLSTATE of an error; undefined for any other message. */
export function sqlstateOf(message: WireMessage): string | undefined {
  return message.type === 'E' ? readErrorFields(message).get('C') : undefined
}

/**
 * Changes an error's SQLSTATE or message. A new message also removes the detail and hint, which
 * would keep the server's wording.
 */
export function rewriteErrorResponse(
  error: WireMessage,
  { sqlstate, message }: { readonly sqlstate?: string; readonly message?: string },
): WireMessage {
  const fields = new Map(readErrorFields(error))
  if (sqlstate !== undefined) fields.set('C', sqlstate)
  if (message !== undefined) {
    fields.set('M', message)
    for (const detail of ['D', 'H']) fields.delete(detail)
  }
  return buildErrorFromFields(fields)
}

export function removeErrorFields(error: WireMessage, letters: readonly string[]): WireMessage {
  return buildErrorFromFields(
    [...readErrorFields(error)].filter(([letter]) => !letters.includes(letter)),
  )
}

export interface ErrorReport {
  /** A fatal error ends the connection. */
  readonly severity: 'ERROR' | 'FATAL'
  readonly sqlstate: string
  readonly message: string
}

export function buildErrorResponse({ severity, sqlstate, message }: ErrorReport): WireMessage {
  return buildErrorFromFields(Object.entries({ S: severity, V: severity, C: sqlstate, M: message }))
}

/** Builds the fatal error for a client whose server is unreachable. */
export function buildUnreachableServerError(message: string): WireMessage {
  return buildErrorResponse({ severity: 'FATAL', sqlstate: '08001', message })
}

function buildErrorFromFields(
  fields: Iterable<readonly [letter: string, text: string]>,
): WireMessage {
  return buildWireMessage('E', (writer) => {
    for (const [letter, text] of fields) writer.uint8(letter.charCodeAt(0)).cstring(text)
    writer.uint8(0)
  })
}

/** The fields of an error by their letters in the protocol, such as C for the SQLSTATE. */
function readErrorFields({ body }: WireMessage): ReadonlyMap<string, string> {
  const reader = new MessageReader(body)
  const fields = new Map<string, string>()
  for (let letter = reader.uint8(); letter !== 0; letter = reader.uint8()) {
    fields.set(String.fromCharCode(letter), reader.cstring())
  }
  return fields
}

/** A column in a RowDescription. */
export interface DescribedColumn {
  readonly name: string
  readonly table: number
  readonly attribute: number
  readonly oid: number
  readonly size: number
  readonly modifier: number
  /** 0 is text, 1 is binary. */
  readonly format: number
}

/** The bytes of a value, in the format of its column. */
export type Cell = Buffer | null
export type Row = readonly Cell[]

/** The columns of a RowDescription. */
export function readDescribedColumns({ body }: WireMessage): readonly DescribedColumn[] {
  const reader = new MessageReader(body)
  return reader.list(reader.uint16(), () => ({
    name: reader.cstring(),
    table: reader.uint32(),
    attribute: reader.int16(),
    oid: reader.uint32(),
    size: reader.int16(),
    modifier: reader.int32(),
    format: reader.int16(),
  }))
}

export function buildRowDescription(columns: readonly DescribedColumn[]): WireMessage {
  return buildWireMessage('T', (writer) => {
    writer.uint16(columns.length)
    for (const { name, table, attribute, oid, size, modifier, format } of columns) {
      writer.cstring(name).uint32(table).int16(attribute)
      writer.uint32(oid).int16(size).int32(modifier).int16(format)
    }
  })
}

/** The cells of a DataRow. */
export function readDataRowCells({ body }: WireMessage): Row {
  const reader = new MessageReader(body)
  return reader.list(reader.uint16(), () => reader.nullableBytes())
}

/** `lengthOf` returns the length to send for a cell, so that a mutant can send a wrong one. */
export function buildDataRow(
  row: Row,
  lengthOf: (cell: Buffer, at: number) => number = ({ length }) => length,
): WireMessage {
  return buildWireMessage('D', (writer) => {
    writer.uint16(row.length)
    for (const [at, cell] of row.entries()) {
      if (cell === null) writer.int32(-1)
      else writer.int32(lengthOf(cell, at)).bytes(cell)
    }
  })
}

export function bindWith(bind: Bind): WireMessage {
  return buildWireMessage('B', (writer) => {
    writer.cstring(bind.portal).cstring(bind.statement).uint16(bind.parameterFormats.length)
    for (const format of bind.parameterFormats) writer.int16(format)
    writer.uint16(bind.parameters.length)
    for (const bytes of bind.parameters) writer.cell(bytes)
    writer.uint16(bind.resultFormats.length)
    for (const format of bind.resultFormats) writer.int16(format)
  })
}

export const isError = ({ type }: WireMessage): boolean => type === 'E'

export const isRow = ({ type }: WireMessage): boolean => type === 'D'
