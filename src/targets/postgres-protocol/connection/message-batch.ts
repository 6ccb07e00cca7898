import { serialize } from 'pg-protocol/dist/serializer.js'
import type { Column, Reply } from '../../../core/outcome.js'
import type { Delivery, WireForm } from '../../../core/statement.js'
import { type CopyLayout, hasCopyFromStdin } from '../../../sql/copy-from-stdin.js'
import { parseCopyToStdout } from '../../../sql/copy-to-stdout.js'
import { takeRequiredParameters } from '../../../sql/parameters.js'
import { splitStatements } from '../../../sql/split.js'
import { isRead } from '../../../sql/statement-kind.js'
import type { WireParameter } from '../parameter-oids.js'

export interface WireStatement {
  readonly text: string
  readonly delivery: Delivery
  readonly parameters: readonly WireParameter[]
  readonly wire?: WireForm
  readonly prepared?: PreparedName
  /** The data for the first COPY FROM STDIN in `text`. */
  readonly copyData?: Uint8Array
  /** See `Limits.rowsMax`. */
  readonly rowsMax?: number
  readonly onMessage?: MessageBatch['onMessage']
}

/** A session's named prepared statement. */
export interface PreparedName {
  readonly name: string
  /** Whether the server has already parsed it. */
  readonly isParsed: boolean
  /** The columns of its last result, for a driver that does not describe the statement again. */
  readonly columns?: readonly Column[]
}

export type WireReply = Pick<Reply, 'outcomes' | 'status' | 'notices' | 'isUnexecuted'>

export interface Paging {
  /** Rows for each Execute, 1 or more. */
  readonly rowsMax: number
  /** Whether only the first page is wanted. */
  readonly isAbandoned: boolean
  /** A result with more rows is endless. */
  readonly totalMax: number
  /** Rows for each Execute after `SMALL_PAGES_MAX` of them. */
  readonly laterRowsMax: number
}

/** Each page costs a round trip, so a large result would otherwise time out on a distant server. */
const SMALL_PAGES_MAX = 100

/** The row limit of the Execute that follows this many rows. */
export function getPageSize({ rowsMax, laterRowsMax }: Paging, rowsBefore: number): number {
  return rowsBefore < SMALL_PAGES_MAX * rowsMax ? rowsMax : laterRowsMax
}

export type ExpectedResponse =
  /**
   * `asRows`: the format of the COPY in which goldeneye wrapped the statement. The COPY's data is
   * the statement's result. `layout`: the options of a COPY that the user wrote.
   */
  | {
      readonly kind: 'query'
      readonly asRows: CopyOutFormat | undefined
      readonly layout?: CopyLayout
      /** The text has no statement. */
      readonly isEmpty?: boolean
    }
  | { readonly kind: 'parse' | 'sync' }
  /** `columns`: the result columns that a driver has cached and does not request again. */
  | { readonly kind: 'bind'; readonly formats: string; readonly columns?: readonly Column[] }
  /** `formats`: one digit per column, or one digit for all columns. 1 means binary. */
  | { readonly kind: 'describe' | 'describe-only'; readonly formats: string }
  /** A Describe before Bind. `oids`: the types of the parameters that are sent in binary, or 0 for text. */
  | { readonly kind: 'describe-first'; readonly oids: readonly number[] }
  | { readonly kind: 'execute'; readonly paging: Paging | undefined }
  /**
   * Messages deferred until all earlier responses have arrived, because a driver would wait here or
   * a pending COPY would ignore a Sync. With `awaitsFirst`, the first response is enough.
   */
  | { readonly kind: 'held'; readonly bytes: Buffer; readonly awaitsFirst?: boolean }

/** The bytes to send together for a statement, and the responses that the endpoint must return, in order. */
export interface MessageBatch {
  readonly bytes: Buffer
  readonly owed: readonly ExpectedResponse[]
  /** The data to send when the endpoint first requests COPY input. */
  readonly copyData?: Uint8Array
  /** The data ends with CopyFail instead of CopyDone. */
  readonly abandonsCopy?: true
  /** Called with each valid message of the response. The bytes may be overwritten after the call. */
  readonly onMessage?: (message: Buffer) => void
}

interface Part {
  readonly bytes: readonly Buffer[]
  readonly owed: readonly ExpectedResponse[]
  /** Nothing may be sent after this part until the endpoint has received the COPY data. */
  readonly isCopyIn?: boolean
  /** The client waits for the responses to this part before it continues. */
  readonly isAwaited?: boolean
  /** The first response shows that Flush works. Waiting for an omitted acknowledgement would hide the statement's effect. */
  readonly awaitsFirst?: boolean
}

/** The limit for a paged read whose size is unknown. */
const PAGES_MAX = 100_000
/** A statement's `rowsMax` is ten times its expected rows, so those fit into a tenth of these pages. */
const LATER_PAGES_MAX = 1_000

const SYNC: Part = { bytes: [serialize.sync()], owed: [{ kind: 'sync' }] }

export function buildMessageBatch(statement: WireStatement): MessageBatch {
  const { copyData, onMessage, wire } = statement
  return { ...joinParts(buildParts(statement)), copyData, abandonsCopy: wire?.abandon, onMessage }
}

/**
 * Replaces each Sync after the Bind with a Flush, because outside a transaction the Sync would
 * close the portal. No driver sends that sequence, but a case may have lost its BEGIN.
 */
export function keepPortalOpen(statement: WireStatement): WireStatement {
  const { wire } = statement
  const messages = wire?.messages?.replaceAll(/(?<=B.*)S/g, 'H')
  return messages === wire?.messages ? statement : { ...statement, wire: { ...wire, messages } }
}

/** Defers everything after a COPY FROM STDIN, or after a point at which a driver waits. */
function joinParts(parts: readonly Part[]): Pick<MessageBatch, 'bytes' | 'owed'> {
  const end = parts.findIndex(({ isCopyIn, isAwaited }) => isCopyIn || isAwaited) + 1
  const first = end === 0 ? parts : parts.slice(0, end)
  const bytes = Buffer.concat(first.flatMap((part) => part.bytes))
  const owed = first.flatMap((part) => part.owed)
  if (end === 0) return { bytes, owed }
  const rest = joinParts(parts.slice(end))
  const { isAwaited, awaitsFirst } = first.at(-1) ?? {}
  return {
    bytes: isAwaited ? bytes : Buffer.concat([bytes, serialize.flush()]),
    owed: [...owed, { kind: 'held', bytes: rest.bytes, awaitsFirst }, ...rest.owed],
  }
}

function buildParts(statement: WireStatement): readonly Part[] {
  switch (statement.delivery) {
    case 'simple':
      return [{ bytes: [serialize.query(statement.text)], owed: [expectQuery(statement.text)] }]
    case 'copy':
      return [buildCopyOutMessage(statement)]
    case 'pipeline':
      return buildPipelineMessages(statement)
    case 'extended':
    case 'prepared':
      return buildExtendedQueryMessages(statement, statement.prepared)
  }
}

export function expectQuery(text: string): ExpectedResponse {
  return { kind: 'query', asRows: undefined, isEmpty: isEmpty(text) }
}

function isEmpty(text: string): boolean {
  return splitStatements(text).length === 0
}

const COPY_OPTIONS = { text: '', csv: ' (FORMAT csv)', binary: ' (FORMAT "binary")' } as const

export type CopyOutFormat = keyof typeof COPY_OPTIONS

export type SentForm = Pick<WireStatement, 'text' | 'delivery' | 'wire'>

function buildCopyOutMessage(statement: WireStatement): Part {
  const layout = parseCopyToStdout(statement.text)?.layout
  const asRows = layout?.format ?? getCopyOutFormat(statement)
  return {
    bytes: [serialize.query(printSentText(statement))],
    owed: [{ kind: 'query', asRows, ...(layout && { layout }) }],
  }
}

function getCopyOutFormat({ wire }: SentForm): CopyOutFormat {
  return wire?.results ?? (wire?.syntax === 'csv' ? 'csv' : 'text')
}

/**
 * Returns the SQL that the server gets. The protocol mode `copy` wraps a statement in COPY TO STDOUT, unless it
 * is one. If the text is not exactly one statement, it is wrapped whole and the endpoint rejects it.
 */
export function printSentText(form: SentForm): string {
  const { text, delivery, wire } = form
  if (delivery !== 'copy' || parseCopyToStdout(text)?.layout) return text
  const slices = splitStatements(text)
  const format = getCopyOutFormat(form)
  const query = (slices.length === 1 && slices[0]?.text) || text
  return wire?.syntax === 'old'
    ? `COPY ${printCopySource(query)} TO STDOUT${format === 'binary' ? ' BINARY' : ''}`
    : `COPY (${query}) TO STDOUT${COPY_OPTIONS[format]}`
}

/** Names the table and its columns if the query only reads those. */
function printCopySource(query: string): string {
  const [, columns, table] =
    /^SELECT (\*|[a-z]\w*(?:, [a-z]\w*)*) FROM ([\w."]+)$/.exec(query) ?? []
  if (!table) return `(${query})`
  return columns === '*' ? table : `${table} (${columns})`
}

function buildPipelineMessages(statement: WireStatement): readonly Part[] {
  const { text, parameters, wire } = statement
  const texts = splitStatements(text).map((slice) => slice.text)
  const parts = (texts.length === 0 ? [''] : texts).flatMap((one) => {
    const used = texts.length > 1 ? takeRequiredParameters(one, parameters) : parameters
    const messages = buildStatementMessages({ ...statement, text: one, parameters: used })
    return wire?.sync === 'each' ? [...messages, SYNC] : messages
  })
  return wire?.sync === 'each' ? parts : [...parts, SYNC]
}

/** When paging, the Sync follows the last page, because outside a transaction it would close the portal. */
function buildExtendedQueryMessages(
  statement: WireStatement,
  prepared: WireStatement['prepared'],
): readonly Part[] {
  const { wire, text } = statement
  if (wire?.fetchRows === undefined || wire.describeOnly || hasCopyFromStdin(text) || isEmpty(text))
    return [...buildStatementMessages(statement, { prepared }), SYNC]
  const paging = {
    rowsMax: wire.fetchRows,
    isAbandoned: wire.abandon === true,
    totalMax: statement.rowsMax ?? wire.fetchRows * PAGES_MAX,
    laterRowsMax: Math.max(wire.fetchRows, Math.floor((statement.rowsMax ?? 0) / LATER_PAGES_MAX)),
  }
  return [
    ...buildStatementMessages(statement, { prepared, paging }),
    { bytes: [serialize.flush()], owed: [] },
  ]
}

interface StatementOptions {
  readonly prepared?: WireStatement['prepared']
  readonly paging?: Paging
}

function buildStatementMessages(
  statement: WireStatement,
  options: StatementOptions = {},
): readonly Part[] {
  const letters = chooseMessageSequence(statement.wire, options.prepared?.isParsed === true)
  const groups = letters.match(/[^SH]+[SH]?/g) ?? []
  let isBound = false
  return groups.map((group) => {
    const sent = [...group].map((letter) => {
      isBound ||= letter === 'B'
      return buildMessage(letter, { ...statement, ...options, isBound })
    })
    return {
      bytes: sent.flatMap(({ bytes }) => bytes),
      owed: sent.flatMap(({ owed }) => owed),
      isCopyIn: group.endsWith('E') && hasCopyFromStdin(statement.text),
      isAwaited: /[SH]$/.test(group),
      awaitsFirst: group.endsWith('H') && !(group.includes('D') && isRead(statement.text)),
    }
  })
}

function chooseMessageSequence(
  { describeOnly, messages }: WireForm = {},
  isParsed: boolean,
): string {
  if (describeOnly) return isParsed ? 'D' : 'PD'
  if (messages !== undefined && (isParsed || messages.includes('P'))) return messages
  return isParsed ? 'BDE' : 'PBDE'
}

interface MessageContext extends WireStatement, StatementOptions {
  /** Whether Bind was sent, so that Describe refers to the portal instead of the statement. */
  readonly isBound: boolean
}

function buildMessage(letter: string, context: MessageContext): Part {
  const { text, parameters, wire, prepared, paging, isBound } = context
  const name = prepared?.name ?? ''
  const formats = wire?.formats ?? (wire?.results === 'binary' ? '1' : '')
  switch (letter) {
    case 'P': {
      const types = parameters.map(({ oid }, at) => (wire?.declared?.[at] === '0' ? 0 : oid))
      return { bytes: [serialize.parse({ name, text, types })], owed: [{ kind: 'parse' }] }
    }
    case 'B': {
      const values = parameters.map(({ bytes, text: value }) => bytes ?? value)
      const bytes = serialize.bind({ statement: name, values, binary: formats === '1' })
      const owed = { kind: 'bind', formats, columns: prepared?.columns } as const
      return {
        bytes: [formats.length > 1 ? setBindResultFormats(bytes, formats) : bytes],
        owed: [owed],
      }
    }
    case 'D': {
      if (wire?.describeOnly)
        return {
          bytes: [serialize.describe({ type: 'S', name })],
          owed: [{ kind: 'describe-only', formats }],
        }
      if (isBound)
        return {
          bytes: [serialize.describe({ type: 'P' })],
          owed: [{ kind: 'describe', formats }],
        }
      const oids = parameters.map(({ bytes, oid }) => (bytes ? oid : 0))
      return {
        bytes: [serialize.describe({ type: 'S', name })],
        owed: [{ kind: 'describe-first', oids }],
      }
    }
    case 'E':
      return {
        bytes: [serialize.execute({ rows: paging?.rowsMax })],
        owed: [{ kind: 'execute', paging }],
      }
    case 'H':
      return { bytes: [serialize.flush()], owed: [] }
    default:
      return SYNC
  }
}

/**
 * Sets per-column result formats in a Bind message. The library can only write one format for all
 * columns, at the end of the message.
 */
function setBindResultFormats(bind: Buffer, formats: string): Buffer {
  const codes = Buffer.alloc(2 + 2 * formats.length)
  codes.writeInt16BE(formats.length)
  for (const [at, format] of [...formats].entries()) codes.writeInt16BE(Number(format), 2 + 2 * at)
  const message = Buffer.concat([bind.subarray(0, -4), codes])
  message.writeInt32BE(message.length - 1, 1)
  return message
}
