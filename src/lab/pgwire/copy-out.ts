import { parseCopyToStdout } from '../../sql/copy-to-stdout.js'
import { significantTokens } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { BINARY_HEADER, copyField, END_OF_BINARY_ROWS } from '../../wire/client/copy-writer.js'
import {
  buildDataRow,
  buildEmptyMessage,
  copyResponse,
  type Row,
} from '../../wire/server/messages.js'
import { ProtocolError } from '../../wire/server/protocol-error.js'
import { EngineError } from '../engine.js'
import type { ServedClient } from './connection.js'
import { copyIn, parseCopyIn } from './copy-in.js'
import { emulateCtid } from './ctid.js'
import { buildWireColumns, encodeRow } from './portal.js'

/** `COPY (query) TO STDOUT` or `COPY table (columns) TO STDOUT`, with PostgreSQL's defaults for the format. */
export interface CopyOut {
  readonly query: string
  readonly isBinary: boolean
  readonly isCsv?: true
}

/**
 * Parses a COPY TO STDOUT, or returns undefined for other statements. Throws ProtocolError unless
 * the format is text, CSV or binary.
 */
export function parseCopyOut(sql: string): CopyOut | undefined {
  if (!/\bto\s+stdout\b/i.test(sql)) return undefined
  const tokens = significantTokens(sql)
  const words = tokens.map(({ text }) => text.toUpperCase())
  const to = words.findLastIndex((word, at) => word === 'TO' && words[at + 1] === 'STDOUT')
  if (words[0] !== 'COPY' || to < 2) return undefined
  const options = words.slice(to + 2).join('')
  const format = /^(?:WITH)?(?:\(FORMAT['"]?(TEXT|CSV|BINARY)['"]?\)|(BINARY))?;?$/.exec(options)
  if (!format) {
    const message =
      'only COPY TO STDOUT in text, CSV and binary format, without other options, is supported'
    throw new ProtocolError(message, '0A000', false)
  }
  const how = {
    isBinary: (format[1] ?? format[2]) === 'BINARY',
    ...(format[1] === 'CSV' && { isCsv: true as const }),
  }
  const what = sql.slice(tokens[1]?.start, tokens[to]?.start).trim()
  if (words[1] === '(') return { query: what.slice(1, -1), ...how }
  const open = words.indexOf('(')
  if (open < 0 || open > to) return { query: `SELECT * FROM ${what}`, ...how }
  const list = sql.slice((tokens[open]?.start ?? 0) + 1, tokens[to - 1]?.start)
  const table = sql.slice(tokens[1]?.start, tokens[open]?.start)
  return { query: `SELECT ${list} FROM ${table}`, ...how }
}

export function hasCopyOut(sql: string): boolean {
  return /\bstdout\b/i.test(sql) && splitStatements(sql).some(({ text }) => parseCopyToStdout(text))
}

/** Executes a COPY FROM STDIN or TO STDOUT. Returns false for other statements. */
export async function executeCopy(sql: string, client: ServedClient): Promise<boolean> {
  const copy = parseCopyIn(sql)
  const copied = copy ? undefined : parseCopyOut(sql)
  if (copy) await copyIn(copy, client)
  else if (copied) await copyOut(copied, client)
  return copy !== undefined || copied !== undefined
}

/** Executes the query and sends each row as a message. A query error is thrown before the first message. */
async function copyOut(
  { query, isBinary, isCsv }: CopyOut,
  { connection, session }: ServedClient,
): Promise<void> {
  const { columns, rows } = await session.execute(
    isBinary ? emulateCtid(query, 'binary') : query,
    [],
  )
  if (!columns) {
    const message = 'Not implemented Error: COPY query must return rows'
    throw new EngineError(message, 'not-implemented', '0A000')
  }
  const format = isBinary ? 1 : 0
  const wire = buildWireColumns(columns, [format])
  const encodeText = isCsv ? encodeCsvRow : encodeCopyTextRow
  const send = (body: Buffer) => connection.send({ type: 'd', body })
  connection.send(copyResponse('H', wire.length, format))
  // As in PostgreSQL, the header and the first row share one message. DuckDB's postgres extension
  // relies on this.
  let before = isBinary ? BINARY_HEADER : NOTHING
  for (const row of rows) {
    const cells = encodeRow(wire, row)
    // A binary row is laid out like a DataRow.
    send(isBinary ? Buffer.concat([before, buildDataRow(cells).body]) : encodeText(cells))
    before = NOTHING
    await connection.flushIfLarge()
  }
  if (isBinary) send(Buffer.concat([before, END_OF_BINARY_ROWS]))
  connection.send(buildEmptyMessage('c'))
  connection.complete('COPY', rows.length)
}

const NOTHING = Buffer.alloc(0)

function encodeCopyTextRow(cells: Row): Buffer {
  return Buffer.from(`${cells.map((cell) => copyField(cell?.toString() ?? null)).join('\t')}\n`)
}

function encodeCsvRow(cells: Row): Buffer {
  const quote = (text: string): string =>
    /^$|[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
  return Buffer.from(
    `${cells.map((cell) => (cell === null ? '' : quote(cell.toString()))).join()}\n`,
  )
}
