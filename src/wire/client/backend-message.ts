import type { Column, TransactionStatus } from '../../core/outcome.js'
import { findFixedSize } from '../../values/types/sql-types.js'
import { type BufferedMessage, formatMessageType } from './frame-reader.js'
import { MessageReader } from './message-reader.js'

/** The content of an ErrorResponse or a NoticeResponse. */
export interface ErrorOrNotice {
  readonly severity: string
  readonly sqlstate: string | undefined
  readonly message: string
}

type Content =
  | { readonly kind: 'row-description'; readonly columns: readonly Column[] }
  | { readonly kind: 'command-complete'; readonly tag: string }
  | { readonly kind: 'error' | 'notice'; readonly report: ErrorOrNotice }
  | { readonly kind: 'ready'; readonly status: TransactionStatus }
  | { readonly kind: 'parameter-description'; readonly oids: readonly number[] }
  | { readonly kind: 'copy-out' | 'copy-in'; readonly isBinary: boolean; readonly columns: number }
  | { readonly kind: Bare }

/** Messages whose content is not needed here, by their type. */
const BARE = {
  D: 'data-row',
  d: 'copy-data',
  c: 'copy-done',
  1: 'parse-complete',
  2: 'bind-complete',
  3: 'close-complete',
  n: 'no-data',
  s: 'portal-suspended',
  I: 'empty-query',
  S: 'parameter-status',
  A: 'notification',
} as const

type Bare = (typeof BARE)[keyof typeof BARE]

/** A message from the server. `hasBrokenText` means that it had invalid UTF-8, which was replaced. */
export type BackendMessage = Content & { readonly hasBrokenText: boolean }

/**
 * Parses a message, except for the content of rows and COPY data, which have their own readers.
 * Throws WireViolation.
 */
export function readMessage(frame: BufferedMessage): BackendMessage {
  const reader = new MessageReader(frame)
  const content = readContent(String.fromCharCode(frame.type), reader)
  if (content.kind !== 'data-row' && content.kind !== 'copy-data') reader.finish()
  return { ...content, hasBrokenText: reader.hasBrokenText }
}

function readContent(type: string, reader: MessageReader): Content {
  switch (type) {
    case 'T':
      return { kind: 'row-description', columns: readColumns(reader) }
    case 'C':
      return { kind: 'command-complete', tag: reader.text() }
    case 'E':
      return { kind: 'error', report: readReport(reader) }
    case 'N':
      return { kind: 'notice', report: readReport(reader) }
    case 'Z':
      return { kind: 'ready', status: readStatus(reader) }
    case 't':
      return { kind: 'parameter-description', oids: readOids(reader) }
    case 'H':
      return { kind: 'copy-out', ...readCopy(reader) }
    case 'G':
      return { kind: 'copy-in', ...readCopy(reader) }
    default:
      return { kind: readBare(type, reader) }
  }
}

function readBare(type: string, reader: MessageReader): Bare {
  if (!(type in BARE))
    throw reader.violation('belongs to the start of a connection or to replication')
  if (type === 'A') reader.int32()
  if (type === 'A' || type === 'S') for (const _ of ['name', 'value']) reader.text()
  return BARE[type as keyof typeof BARE]
}

function readOids(reader: MessageReader): readonly number[] {
  const count = reader.int16() & 0xffff // The count is unsigned (up to 65535), as in Bind.
  return Array.from({ length: count }, () => reader.uint32())
}

function readColumns(reader: MessageReader): readonly Column[] {
  const count = reader.int16()
  if (count < 0)
    throw reader.violation({
      what: 'describes fewer than no columns',
      text: 'describes a negative number of columns',
    })
  const columns: Column[] = []
  for (let i = 0; i < count; i += 1) columns.push(readColumn(reader))
  return columns
}

function readColumn(reader: MessageReader): Column {
  const name = reader.text()
  reader.uint32() // OID of the table.
  reader.int16() // Number of the column in the table.
  const oid = reader.uint32()
  const size = reader.int16()
  const modifier = reader.int32()
  const format = reader.int16()
  if (format !== 0 && format !== 1) throw reader.violation(`names a format ${format}`)
  const isWrong = size !== (findFixedSize(oid) ?? size)
  const type = { kind: 'pg', oid, modifier, ...(isWrong && { wrongSize: size }) } as const
  return { name, type: format === 1 ? { ...type, format: 'binary' } : type }
}

/** Each field is a code letter and a string. A zero byte ends the list. */
export function readReportFields(reader: MessageReader): ReadonlyMap<string, string> {
  const fields = new Map<string, string>()
  for (let code = reader.uint8(); code !== 0; code = reader.uint8())
    fields.set(String.fromCharCode(code), reader.text())
  return fields
}

function readReport(reader: MessageReader): ErrorOrNotice {
  const fields = readReportFields(reader)
  return {
    severity: fields.get('V') ?? fields.get('S') ?? '',
    sqlstate: fields.get('C'),
    message: fields.get('M') ?? '',
  }
}

function readStatus(reader: MessageReader): TransactionStatus {
  const status = reader.uint8()
  const letter = String.fromCharCode(status)
  if (letter === 'I' || letter === 'T' || letter === 'E') return letter
  const says = `says ${formatMessageType(status)}, which is`
  throw reader.violation({
    what: `${says} no transaction status`,
    text: `${says} not a transaction status`,
  })
}

function readCopy(reader: MessageReader): { isBinary: boolean; columns: number } {
  const isBinary = reader.uint8() === 1
  const columns = reader.int16()
  if (columns < 0)
    throw reader.violation({
      what: 'has fewer than no columns',
      text: 'has a negative number of columns',
    })
  for (let i = 0; i < columns; i += 1) reader.int16()
  return { isBinary, columns }
}

const COUNTS = /(?= )(?<! \d+)(?: \d+)+$/
const CHANGING = /^(?:INSERT \d+|UPDATE|DELETE|MERGE|COPY) (\d+)$/

/**
 * The command tag without its counts: `INSERT` for `INSERT 0 3`. `INSERT 3` counts as a different
 * tag, because libpq reads no count from it.
 */
export function stripCommandTagCounts(tag: string): string {
  return /^INSERT \d+$/.test(tag) ? 'an INSERT without its OID' : tag.replace(COUNTS, '')
}

/** The last number in a command tag, or undefined if it has none. */
export function countOfTag(tag: string): number | undefined {
  const count = / (\d+)$/.exec(tag)?.[1]
  return count === undefined ? undefined : Number(count)
}

/** The number of rows changed: 3 for `INSERT 0 3`. Undefined for commands that do not change rows. */
export function parseAffectedRowCount(tag: string): number | undefined {
  const count = CHANGING.exec(tag)?.[1]
  return count === undefined ? undefined : Number(count)
}
