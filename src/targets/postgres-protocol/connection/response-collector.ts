import { serialize } from 'pg-protocol/dist/serializer.js'
import { COPY_HEADER } from '../../../core/copy-header.js'
import { CELL_BYTES, RESULT_BYTES_MAX, ROW_BYTES } from '../../../core/limits.js'
import type {
  Cell,
  Column,
  DeclaredType,
  Done,
  Failure,
  Outcome,
  Row,
  Rows,
  TransactionStatus,
} from '../../../core/outcome.js'
import { TOLERATED } from '../../../core/outcome.js'
import { saysNotSupported } from '../../../sql/unsupported.js'
import { isByteEncodedType } from '../../../values/postgres/cell-encoding.js'
import { findPgTypeByOid } from '../../../values/types/sql-types.js'
import {
  type BackendMessage,
  countOfTag,
  type ErrorOrNotice,
  parseAffectedRowCount,
  readMessage,
  stripCommandTagCounts,
} from '../../../wire/client/backend-message.js'
import { parseBinaryCopy } from '../../../wire/client/copy-binary.js'
import { copyMessages } from '../../../wire/client/copy-messages.js'
import { parseCsvCopy, parseTextCopy } from '../../../wire/client/copy-text.js'
import { readDataRow } from '../../../wire/client/data-row.js'
import {
  type BufferedMessage,
  describeMessage,
  getMessageBytes,
} from '../../../wire/client/frame-reader.js'
import { type Breach, TooLarge, WireViolation } from '../../../wire/client/wire-violation.js'
import { classifyPgError } from '../sqlstate.js'
import type { CopyOutFormat, ExpectedResponse, Paging } from './message-batch.js'
import { getPageSize } from './message-batch.js'

const DATA_ROW = 'D'.charCodeAt(0)

/** Message names of the requests that get their own response, for reporting that an endpoint omitted it. */
const UNANSWERED: Readonly<Partial<Record<ExpectedResponse['kind'], string>>> = {
  parse: 'Parse',
  bind: 'Bind',
  describe: 'Describe',
  'describe-first': 'Describe',
  'describe-only': 'Describe',
}

/** What any other of those requests lacks is NoData, unless rows follow. */
const OMITTED: typeof UNANSWERED = { parse: 'ParseComplete', bind: 'BindComplete' }

type MessageKinds = readonly BackendMessage['kind'][]

const DESCRIPTION: MessageKinds = ['parameter-description', 'row-description', 'no-data']

/** The messages with which each response may begin, apart from an error. */
const BEGINNINGS: Readonly<Partial<Record<ExpectedResponse['kind'], MessageKinds>>> = {
  parse: ['parse-complete'],
  bind: ['bind-complete'],
  describe: ['row-description', 'no-data'],
  'describe-first': DESCRIPTION,
  'describe-only': DESCRIPTION,
  execute: ['data-row', 'command-complete', 'empty-query', 'copy-in', 'copy-out'],
  sync: ['ready'],
}

/** These messages carry no result, so drivers such as node-postgres ignore a surplus one. */
const IGNORABLE: MessageKinds = [
  'parse-complete',
  'bind-complete',
  'close-complete',
  'parameter-description',
  'no-data',
]

/** Ends an endless stream of surplus messages. */
const SURPLUS_BYTES_MAX = 1 << 20

interface OpenResult {
  readonly columns: readonly Column[]
  /** For each column: whether its cells are decoded as one character per byte. */
  readonly isBinary: readonly boolean[]
  readonly rows: Cell[][]
  /** Rows since the last Execute. */
  pageRows: number
  /** The row limit of the current page, if it is not the first. */
  pageSize?: number
}

/** A COPY TO STDOUT that is being read. */
interface OpenCopy {
  readonly columns: number
  /** Undefined for a COPY that is in the plan itself. That can have any format, so its data is discarded. */
  readonly format: CopyOutFormat | undefined
  readonly data: Buffer[]
  /** Set when CopyDone arrives. */
  rows: readonly Row[] | undefined
  header?: readonly string[]
}

/**
 * A state machine that turns the responses to one message batch into outcomes, and returns what to
 * send next. It reads as a lenient driver would, and attaches the violations to the outcome. One that
 * leaves nothing to read is the outcome. WireViolation is thrown only if the position in the response is lost.
 */
export class ResponseCollector {
  readonly outcomes: Outcome[] = []
  status: TransactionStatus | undefined
  /** See `Reply.isUnexecuted`. */
  isUnexecuted = false
  private readonly owed: ExpectedResponse[]
  private result: OpenResult | undefined
  private copy: OpenCopy | undefined
  /** The columns of a statement that was described before its execution. */
  private known: readonly Column[] | undefined
  /** The first violation that makes the current statement's result meaningless. */
  private violation: WireViolation | undefined
  /** The first violation within a message that leaves the result readable. */
  private tolerated: WireViolation | undefined
  /** The first surplus or missing message of the current statement, which may have caused a later violation. */
  private misplaced: WireViolation | undefined
  /** After an error, only ReadyForQuery is allowed. */
  private hasFailed = false
  /**
   * Whether a ParameterDescription has arrived. It must start a statement's description, even
   * without parameters.
   */
  private hasParameters = false
  private bytes = 0
  private surplusBytes = 0

  constructor(
    owed: readonly ExpectedResponse[],
    /** The data for the first COPY FROM STDIN. Later ones get no data. */
    private data: Uint8Array = NO_DATA,
    private readonly abandonsCopy = false,
  ) {
    this.owed = [...owed]
  }

  get isFinished(): boolean {
    return this.owed.length === 0
  }

  /**
   * The violation of the last response, if that was unreadable or ignored the row limit. Extra
   * messages after it count as the same fault, so that timing does not change the reply.
   */
  get lastViolation(): Outcome | undefined {
    const last = this.outcomes.at(-1)
    if (last?.kind === 'violation') return last
    return last?.[TOLERATED]?.find(({ facts }) => facts?.code === 'row-limit-exceeded')
  }

  /** Increases with every row and every completed statement. */
  get progress(): number {
    return this.bytes + this.outcomes.length
  }

  /** Handles one message and returns the bytes to send in response. Throws WireViolation and TooLarge. */
  take(frame: BufferedMessage): Buffer | undefined {
    if (frame.type === DATA_ROW) return this.takeRow(frame)
    const message = readMessage(frame)
    if (message.hasBrokenText) this.recordViolation(frame, 'has text that is not UTF-8')
    const isOver = this.hasFailed || (this.lastViolation && this.head === 'sync')
    if (isOver && message.kind !== 'ready') throw this.unexpectedMessage(frame)
    const isDue = this.skipOmitted(message.kind, frame)
    if (!isDue && IGNORABLE.includes(message.kind)) return this.tolerateMisplaced(frame)
    return this.takeMessage(message, frame) ?? this.takeHeld(0) ?? this.takeUnawaited()
  }

  private takeUnawaited(): Buffer | undefined {
    const at = this.owed.findIndex(({ kind }) => !UNANSWERED[kind])
    const next = this.owed[at]
    return next?.kind === 'held' && next.awaitsFirst ? this.takeHeld(at) : undefined
  }

  /**
   * Goes past the acknowledgements that the endpoint has omitted, if this message begins a later
   * response. Returns whether it begins the response that is then due.
   */
  private skipOmitted(kind: BackendMessage['kind'], frame: BufferedMessage): boolean {
    const begins = (owed?: ExpectedResponse) => owed && BEGINNINGS[owed.kind]?.includes(kind)
    const count = this.owed.findIndex((owed) => begins(owed) || !UNANSWERED[owed.kind])
    if (!begins(this.owed[count])) return false
    for (let left = count; left > 0; left -= 1) {
      this.tolerateMisplaced(frame, OMITTED[this.head ?? 'sync'] ?? 'NoData')
      if (this.head === 'parse') this.owed.shift()
      else if (this.head === 'bind') this.onBindComplete(frame)
      // Without any description, there is no sign that the statement returns no rows.
      else if (this.head === 'describe-only' && !this.hasParameters)
        throw this.unexpectedMessage(frame)
      else {
        this.hasParameters = true
        this.onDescription(undefined, frame)
      }
    }
    return true
  }

  private tolerateMisplaced(frame: BufferedMessage, omitted?: string): undefined {
    this.surplusBytes += frame.end - frame.start
    if (this.surplusBytes > SURPLUS_BYTES_MAX) throw this.unexpectedMessage(frame)
    this.misplaced ??= this.unexpectedMessage(frame, omitted)
  }

  private takeMessage(message: BackendMessage, frame: BufferedMessage): Buffer | undefined {
    switch (message.kind) {
      case 'parse-complete':
        return void this.owed.shift()
      case 'bind-complete':
        return this.onBindComplete(frame)
      case 'parameter-description':
        return this.onParameterDescription(message.oids, frame)
      case 'row-description':
        return this.onDescription(message.columns, frame)
      case 'no-data':
        return this.onDescription(undefined, frame)
      case 'command-complete':
        return this.onCommandComplete(message.tag, frame)
      case 'empty-query':
        return this.onCommandComplete(undefined, frame)
      case 'portal-suspended':
        return this.onPortalSuspended(frame)
      case 'error':
        return this.onError(message.report)
      case 'ready':
        return this.onReadyForQuery(message.status, frame)
      case 'copy-out':
        return this.beginCopy(message, frame)
      case 'copy-data':
        return this.onCopyData(frame)
      case 'copy-done':
        return this.endCopy(frame)
      case 'copy-in':
        return this.sendCopy(frame)
      default:
        throw this.unexpectedMessage(frame)
    }
  }

  private get head(): ExpectedResponse['kind'] | undefined {
    return this.owed[0]?.kind
  }

  private get isRunning(): boolean {
    return this.head === 'query' || this.head === 'execute'
  }

  private get paging(): Paging | undefined {
    const head = this.owed[0]
    return head?.kind === 'execute' ? head.paging : undefined
  }

  /** If the portal is not described, rows are decoded with the columns that the client already knows. */
  private onBindComplete(frame: BufferedMessage): undefined {
    const head = this.owed[0]
    if (head?.kind !== 'bind') throw this.unexpectedMessage(frame)
    this.owed.shift()
    const columns = this.known ?? head.columns
    this.known = columns?.map((column, at) => setColumnFormat(column, isBinaryAt(head.formats, at)))
  }

  /** Starts a result for a portal that was not described. */
  private openKnown(): void {
    if (this.head === 'execute' && !this.result && !this.copy && this.known) this.open(this.known)
  }

  /**
   * Checks the parameter types: if the endpoint expects different ones, it would misread the bound
   * binary values.
   */
  private onParameterDescription(oids: readonly number[], frame: BufferedMessage): undefined {
    const head = this.owed[0]
    this.hasParameters = true
    if (head?.kind !== 'describe-first') return
    const kindOf = (oid = 0) => findPgTypeByOid(oid)?.kind ?? oid
    const at = head.oids.findIndex((oid, index) => oid !== 0 && kindOf(oid) !== kindOf(oids[index]))
    if (at >= 0)
      this.recordViolation(frame, {
        what: `expects type ${oids[at]} where parameters of type ${head.oids[at]} are`,
        text: `has type ${oids[at]} for a parameter of type ${head.oids[at]}`,
      })
  }

  private open(columns: readonly Column[]): void {
    this.result = {
      columns,
      isBinary: columns.map(({ type }) => isByteEncodedType(type)),
      rows: [],
      pageRows: 0,
    }
  }

  private onDescription(
    announced: readonly Column[] | undefined,
    frame: BufferedMessage,
  ): undefined {
    const head = this.owed[0]
    const formats = head?.kind === 'describe' || head?.kind === 'describe-only' ? head.formats : ''
    const columns = announced?.map((one, at) =>
      isBinaryAt(formats, at) ? one : markUnrequestedBinary(one),
    )
    if (head?.kind.startsWith('describe-') && !this.hasParameters)
      this.tolerateViolation(frame, {
        what: 'comes without a ParameterDescription before it',
        omitted: 'ParameterDescription',
      })
    this.hasParameters = false
    if (head?.kind === 'describe-first') {
      this.known = columns
      this.owed.shift()
      return
    }
    if (this.head === 'describe-only') {
      this.push(
        columns ? { kind: 'rows', columns, rows: [] } : { kind: 'done', affected: undefined },
      )
      this.owed.shift()
      return
    }
    if ((this.head !== 'describe' && this.head !== 'query') || this.result || this.copy)
      throw this.unexpectedMessage(frame)
    if (this.head === 'describe') this.owed.shift()
    this.known = undefined
    if (columns) this.open(columns)
  }

  private takeRow(frame: BufferedMessage): undefined {
    if (!this.isRunning) this.skipOmitted('data-row', frame)
    this.openKnown()
    const { result, paging } = this
    if (!result || this.copy || !this.isRunning || this.hasFailed)
      throw this.unexpectedMessage(frame)
    result.pageRows += 1
    this.countBytes(frame, ROW_BYTES + CELL_BYTES * result.columns.length)
    const { pageSize = paging?.rowsMax ?? Infinity } = result
    if (result.pageRows > pageSize)
      this.recordWrongPage(frame, {
        code: 'row-limit-exceeded',
        what: `has a row more than the ${pageSize} that were asked for`,
        text: `exceeds the row limit of ${pageSize}`,
      })
    if (this.violation) return
    try {
      result.rows.push(readDataRow(frame, result.isBinary))
    } catch (error) {
      this.keepViolation(error)
    }
  }

  private onCommandComplete(tag: string | undefined, frame: BufferedMessage): Buffer | undefined {
    if (tag !== undefined) this.openKnown()
    const { paging } = this
    if (!this.isRunning || (this.copy && !this.copy.rows)) throw this.unexpectedMessage(frame)
    if (tag === undefined && this.result) throw this.unexpectedMessage(frame)
    const [head] = this.owed
    if (head?.kind === 'query' && head.asRows && !this.copy)
      this.recordViolation(frame, {
        code: 'copy-not-started',
        what: 'ends a COPY TO STDOUT that has not begun',
      })
    this.push(this.outcomeOf(tag, frame))
    if (this.head === 'execute') this.owed.shift()
    return paging ? this.endPages() : undefined
  }

  private outcomeOf(tag: string | undefined, frame: BufferedMessage): Rows | Done {
    const result = this.result ?? copyResult(this.copy)
    if (tag === undefined)
      return result
        ? { kind: 'rows', columns: result.columns, rows: result.rows }
        : { kind: 'done', affected: undefined }
    const verb = stripCommandTagCounts(tag)
    if (!result) return { kind: 'done', affected: parseAffectedRowCount(tag), tag: verb }
    const { columns, rows } = result
    if (this.paging) return { kind: 'rows', columns, rows, tag: verb }
    const count = countOfTag(tag)
    if (count !== undefined && count !== rows.length)
      this.tolerateViolation(frame, {
        code: 'wrong-row-count',
        what: `counts ${count} rows where ${rows.length} have come`,
        text: `has the wrong row count: expected ${rows.length}, got ${count}`,
      })
    const header = this.copy?.header && { [COPY_HEADER]: this.copy.header }
    return { kind: 'rows', columns, rows, tag: verb, count, ...header }
  }

  /** Handles PortalSuspended. The page must be full; otherwise the endpoint has skipped rows. */
  private onPortalSuspended(frame: BufferedMessage): Buffer | undefined {
    const { paging, result } = this
    if (!paging || !result) throw this.unexpectedMessage(frame)
    const { pageSize = paging.rowsMax } = result
    if (result.pageRows < pageSize)
      this.recordWrongPage(frame, {
        code: 'wrong-row-count',
        what: `suspends a page of ${result.pageRows} rows of ${pageSize}`,
        text: `suspends the portal after ${result.pageRows} of ${pageSize} requested rows`,
      })
    if (result.rows.length > paging.totalMax)
      this.recordViolation(frame, {
        code: 'endless-paging',
        what: 'keeps suspending a portal that has returned all of its rows',
      })
    if (!this.violation && !paging.isAbandoned) {
      result.pageRows = 0
      result.pageSize = getPageSize(paging, result.rows.length)
      return Buffer.concat([serialize.execute({ rows: result.pageSize }), serialize.flush()])
    }
    this.push({ kind: 'rows', columns: result.columns, rows: result.rows })
    this.owed.shift()
    return this.endPages()
  }

  private endPages(): Buffer {
    this.owed.push({ kind: 'sync' })
    return serialize.sync()
  }

  private onError({ sqlstate, message }: ErrorOrNotice): Buffer | undefined {
    const failure: Failure = {
      kind: 'error',
      errorClass: classifyPgError(sqlstate || undefined, message),
      sqlstate: sqlstate || undefined,
      message,
      ...(!sqlstate && { lacksSqlstate: true as const }),
    }
    const isEarly = !!(this.head && UNANSWERED[this.head]) && saysNotSupported(failure)
    this.isUnexecuted = isEarly && (this.isUnexecuted || this.outcomes.length === 0)
    this.push(failure)
    this.hasFailed = true
    if (this.head === 'query') this.owed[0] = { kind: 'sync' }
    const next = this.owed.findIndex(({ kind }) => kind === 'sync')
    const skipped = this.owed.splice(0, next < 0 ? this.owed.length : next)
    if (next < 0) return this.endPages()
    // Send the deferred messages now: the endpoint ignores them, but waits for the Sync among them.
    const held = skipped.flatMap((owed) => (owed.kind === 'held' ? [owed.bytes] : []))
    return held.length === 0 ? undefined : Buffer.concat(held)
  }

  /** Removes the deferred messages at this position in the queue and returns them for sending. */
  private takeHeld(at: number): Buffer | undefined {
    const held = this.owed[at]
    if (held?.kind !== 'held') return undefined
    this.owed.splice(at, 1)
    return held.bytes
  }

  private onReadyForQuery(status: TransactionStatus, frame: BufferedMessage): undefined {
    if (this.lacksOnlyCompletion) {
      this.openKnown()
      this.tolerateMisplaced(frame)
      this.push(this.outcomeOf(undefined, frame))
      if (this.head === 'execute') this.owed.shift()
    }
    const isAnswered = this.head === 'query' && this.outcomes.length > 0
    if ((this.head !== 'sync' && !isAnswered) || this.result || this.copy)
      throw this.unexpectedMessage(frame)
    this.owed.shift()
    // Like a driver, do not send the remaining messages of a failed statement.
    if (this.hasFailed && this.owed[0]?.kind === 'held') this.owed.length = 0
    this.hasFailed = false
    this.status = status
    // A violation after the last result belongs to that result.
    const last = this.violation?.asOutcome() ?? (this.isFinished && this.outcomes.pop())
    if (last) this.push(last)
  }

  /**
   * Whether a ReadyForQuery shows that CommandComplete or EmptyQueryResponse was omitted. One that
   * comes first may instead be left over from the previous statement.
   */
  private get lacksOnlyCompletion(): boolean {
    const [head, next] = this.owed
    if (this.copy) return false
    if (head?.kind === 'execute') return next?.kind === 'sync'
    if (head?.kind !== 'query') return false
    return this.result !== undefined || (head.isEmpty === true && this.outcomes.length === 0)
  }

  private beginCopy({ columns, isBinary }: CopyMessage, frame: BufferedMessage): undefined {
    if (!this.isRunning || this.result || this.copy) throw this.unexpectedMessage(frame)
    const head = this.owed[0]
    const asked = head?.kind === 'query' ? head.asRows : undefined
    const given = isBinary ? 'binary' : asked === 'csv' ? asked : 'text'
    if (asked && asked !== given)
      this.recordViolation(frame, {
        what: `begins a COPY in ${given} that was asked for in ${asked}`,
        text: `has the wrong COPY format: expected ${asked}, got ${given}`,
      })
    this.copy = { columns, format: asked && given, data: [], rows: undefined }
  }

  private onCopyData(frame: BufferedMessage): undefined {
    const { copy } = this
    if (!copy || copy.rows) throw this.unexpectedMessage(frame)
    this.countBytes(frame, ROW_BYTES + CELL_BYTES * copy.columns)
    if (copy.format) copy.data.push(frame.buffer.subarray(frame.body, frame.end))
  }

  private endCopy(frame: BufferedMessage): undefined {
    const { copy } = this
    if (!copy || copy.rows) throw this.unexpectedMessage(frame)
    copy.rows = []
    if (!copy.format) return
    const head = this.owed[0]
    const read = copy.format === 'csv' ? parseCsvCopy : parseTextCopy
    try {
      const layout = head?.kind === 'query' ? head.layout : undefined
      const bytes = Buffer.concat(copy.data)
      const rows =
        copy.format === 'binary'
          ? parseBinaryCopy(bytes, copy.columns)
          : read(bytes, copy.columns, layout)
      if (layout && layout.header !== 'no')
        copy.header = (rows[0] ?? []).map((name) => name ?? layout.nullText)
      copy.rows = copy.header ? rows.slice(1) : rows
    } catch (error) {
      this.keepViolation(error)
    }
  }

  /** A server ignores Sync during COPY FROM STDIN, so a Sync that was already sent is sent again. */
  private sendCopy(frame: BufferedMessage): Buffer {
    if (!this.isRunning || this.result || this.copy) throw this.unexpectedMessage(frame)
    const data = copyMessages(this.data, this.abandonsCopy)
    this.data = NO_DATA
    const held = this.takeHeld(1)
    if (held) return Buffer.concat([data, held])
    const wasSynced = this.owed.some(({ kind }) => kind === 'sync')
    return wasSynced ? Buffer.concat([data, serialize.sync()]) : data
  }

  /** Finishes the current statement with its outcome, or with the violation that made it unreadable. */
  private push(read: Outcome): void {
    const outcome = this.violation?.asOutcome() ?? read
    const found = [this.misplaced, this.tolerated].flatMap((one) => one?.asOutcome() ?? [])
    const tolerated = [...(read[TOLERATED] ?? []), ...found]
    this.outcomes.push(found.length > 0 ? { ...outcome, [TOLERATED]: tolerated } : outcome)
    this.violation = undefined
    this.tolerated = undefined
    this.misplaced = undefined
    this.result = undefined
    this.copy = undefined
  }

  private keepViolation(error: unknown): void {
    if (!(error instanceof WireViolation)) throw error
    this.violation ??= error
  }

  private recordViolation(frame: BufferedMessage, breach: Breach): void {
    this.violation ??= buildViolation(frame, breach)
  }

  private tolerateViolation(frame: BufferedMessage, breach: Breach): void {
    if (!this.violation) this.tolerated ??= buildViolation(frame, breach)
  }

  /** A driver that reads all pages gets the same rows whatever their size, unless they are empty. */
  private recordWrongPage(frame: BufferedMessage, breach: Breach): void {
    if (this.paging?.isAbandoned || !this.result?.pageRows) this.recordViolation(frame, breach)
    else this.tolerateViolation(frame, breach)
  }

  private unexpectedMessage(frame: BufferedMessage, omitted?: string): WireViolation {
    if (this.misplaced) return this.misplaced
    const breach = describeMessage(frame.type, {
      code: 'unexpected-message',
      what: 'has no place here',
      text: 'is not allowed here',
      omitted,
    })
    return new WireViolation(breach, getMessageBytes(frame), this.head && UNANSWERED[this.head])
  }

  private countBytes({ start, end }: BufferedMessage, overhead: number): void {
    this.bytes += end - start + overhead
    if (this.bytes > RESULT_BYTES_MAX)
      throw new TooLarge(`a result of more than ${RESULT_BYTES_MAX} bytes`)
  }
}

const NO_DATA = new Uint8Array()

function buildViolation(frame: BufferedMessage, breach: Breach): WireViolation {
  return new WireViolation(describeMessage(frame.type, breach), getMessageBytes(frame))
}

/** A single format code applies to all columns. */
function isBinaryAt(formats: string, at: number): boolean {
  return (formats.length === 1 ? formats : formats[at]) === '1'
}

function setColumnFormat(column: Column, isBinary: boolean): Column {
  if (column.type.kind !== 'pg') return column
  const { format: _, isUnasked: _unasked, ...type } = column.type
  return { ...column, type: isBinary ? { ...type, format: 'binary' } : type }
}

/** Marks a column that is described as binary although the client asked for text. */
function markUnrequestedBinary(column: Column): Column {
  const { type } = column
  const isBinary = type.kind === 'pg' && type.format === 'binary'
  return isBinary ? { ...column, type: { ...type, isUnasked: true } } : column
}

type CopyMessage = Extract<BackendMessage, { readonly isBinary: boolean }>

/** COPY does not transmit column names or types. */
function copyResult(copy: OpenCopy | undefined) {
  if (!copy?.format) return undefined
  const format = copy.format === 'binary' ? { format: copy.format } : {}
  const type: DeclaredType = { kind: 'pg', oid: 0, modifier: -1, ...format }
  const columns = Array.from({ length: copy.columns }, () => ({ name: '', type }))
  return { columns, rows: copy.rows ?? [] }
}
