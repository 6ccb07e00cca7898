import type { TrafficEvent } from '../stream/format.js'
import { TERMINATE } from './candidate-session.js'
import { type Exchange, type Execution, KEPT_BYTES_MAX, PreparedTexts } from './exchange.js'
import type { Activity, Operation, Overlaps } from './overlaps.js'
import { ProtocolTracker } from './protocol-tracker.js'

interface OpenExchange {
  readonly operation: Operation
  readonly request: Buffer[]
  readonly answer: Buffer[]
  lastSentUs: number
  requestBytes: number
  answerBytes: number
}

export interface Captured {
  readonly exchange: Exchange
  readonly operation: Operation
  /** The request was too large to keep. */
  readonly isTruncated: boolean
}

const COMMITS = /\b(?:commit|end)\b/i
/** Beyond this size an unanswered request is not parsed again for each piece: it is almost always COPY data. */
const PREVIEW_BYTES_MAX = 1 << 20
const UNCOMMITTED_MAX = 10_000
/** Stands for the statements that were not kept. Its footprint is unknown. */
const ANY_WRITE: Execution = { sql: 'EXECUTE', values: [] }

/** Assembles the production traffic of one session into exchanges. */
export class Capture {
  private readonly prepared = new PreparedTexts()
  private talk = new ProtocolTracker()
  private open: OpenExchange | undefined
  private uncommitted: Execution[] = []
  private uncommittedBytes = 0

  constructor(private readonly overlaps: Overlaps) {}

  /** Returns the activity of a request that begins with these bytes. */
  client({ session, us, bytes }: TrafficEvent, at: number): Activity | undefined {
    const isNew = !this.open
    // A Terminate has no response and changes nothing.
    if (isNew && bytes.equals(TERMINATE)) return undefined
    this.open ??= {
      operation: this.overlaps.send(session, at),
      request: [],
      answer: [],
      requestBytes: 0,
      answerBytes: 0,
      lastSentUs: us,
    }
    const { open } = this
    open.requestBytes += bytes.length
    if (open.requestBytes <= KEPT_BYTES_MAX) open.request.push(bytes)
    open.lastSentUs = us
    this.talk.client(bytes)
    // Other sessions may see its effects before its answer passes the proxy.
    if (open.requestBytes <= PREVIEW_BYTES_MAX)
      this.describe(
        open,
        new PreparedTexts(this.prepared).read(Buffer.concat(open.request)).executions,
      )
    else if (open.operation.activity.executions.length === 0) this.describe(open, [ANY_WRITE])
    return isNew ? open.operation.activity : undefined
  }

  /** Returns the exchange that these bytes complete. */
  server({ session, us, bytes }: TrafficEvent, at: number): Captured | undefined {
    const { talk, open } = this
    const before = talk.status
    talk.server(bytes)
    if (!open) return undefined
    open.answerBytes += bytes.length
    if (open.answerBytes <= KEPT_BYTES_MAX) open.answer.push(bytes)
    if (!talk.isAtRest) return undefined
    this.open = undefined
    const { operation } = open
    const request = Buffer.concat(open.request)
    const { texts, executions } = this.prepared.read(request)
    const keepsLocks = talk.status === 'T'
    this.describe(
      open,
      executions.map((one) => ({ ...one, keepsLocks })),
      before === 'I' && !keepsLocks,
    )
    this.remember(operation.activity.executions)
    this.overlaps.answer(operation, at)
    const exchange: Exchange = {
      session,
      request,
      answer: open.answerBytes > KEPT_BYTES_MAX ? undefined : Buffer.concat(open.answer),
      texts,
      sentAt: operation.sentAt,
      answeredAt: at,
      answeredUs: us,
      tookUs: us - open.lastSentUs,
      before,
      after: talk.status,
    }
    return { exchange, operation, isTruncated: open.requestBytes > KEPT_BYTES_MAX }
  }

  /** Forgets a request whose answer will never be seen. Returns the statements that it may have committed. */
  abandon(): readonly Execution[] {
    const operation = this.open?.operation
    if (operation) this.overlaps.finish(operation)
    this.open = undefined
    this.talk = new ProtocolTracker()
    this.remember([])
    return operation?.activity.commits ?? []
  }

  private describe(
    { operation: { activity } }: OpenExchange,
    executions: readonly Execution[],
    isAutocommit = this.talk.status === 'I',
  ): void {
    const mayCommit = isAutocommit || executions.some(({ sql }) => COMMITS.test(sql))
    activity.executions = executions
    activity.commits = mayCommit ? [...this.uncommitted, ...executions] : []
  }

  private remember(executions: readonly Execution[]): void {
    if (this.talk.status === 'I') {
      this.uncommitted = []
      this.uncommittedBytes = 0
      return
    }
    for (const execution of executions) {
      this.uncommitted.push(execution)
      this.uncommittedBytes += execution.sql.length
    }
    if (this.uncommitted.length > UNCOMMITTED_MAX || this.uncommittedBytes > KEPT_BYTES_MAX)
      this.uncommitted = [ANY_WRITE]
  }
}
