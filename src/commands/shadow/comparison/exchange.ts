import type { TransactionStatus } from '../../../core/outcome.js'
import { changesNothing, readEffects } from '../../../sql/effects.js'
import { leavesSessionState } from '../../../sql/session-state.js'
import { isRead } from '../../../sql/statement-kind.js'
import { readFrontendMessage } from '../../../wire/server/frontend-message.js'
import { ProtocolError } from '../../../wire/server/protocol-error.js'

/**
 * One round trip: what an application sent between two idle points of its connection, and
 * production's response.
 */
export interface Exchange {
  readonly session: number
  readonly request: Buffer
  /** Undefined if it is too large to keep. */
  readonly answer: Buffer | undefined
  /** The SQL that it executes, including statements that were prepared earlier. */
  readonly texts: readonly string[]
  /** Positions in the combined traffic of all sessions. */
  readonly sentAt: number
  readonly answeredAt: number
  /** Microseconds since 1970. */
  readonly answeredUs: number
  readonly tookUs: number
  /** Production's transaction status before and after the exchange. */
  readonly before: TransactionStatus
  readonly after: TransactionStatus
}

interface Message {
  readonly type: string
  readonly body: Buffer
  readonly whole: Buffer
}

/** A larger request, answer or transaction is not kept in memory. */
export const KEPT_BYTES_MAX = 64 << 20

export function splitWireMessages(bytes: Buffer): readonly Message[] {
  const messages: Message[] = []
  for (let at = 0; at + 5 <= bytes.length;) {
    const end = at + 1 + bytes.readUInt32BE(at + 1)
    const [body, whole] = [bytes.subarray(at + 5, end), bytes.subarray(at, end)]
    messages.push({ type: String.fromCharCode(bytes[at] ?? 0), body, whole })
    at = end
  }
  return messages
}

/** Whether the request creates or closes a named statement or portal, which affects later requests. */
export function hasNamedObjects(request: Buffer): boolean {
  return splitWireMessages(request).some(
    ({ type, body }) => type === 'C' || ('PB'.includes(type) && body[0] !== 0),
  )
}

/** Reads the two NUL-terminated strings at the start of a Parse or Bind. */
function readTwoStrings(body: Buffer): readonly [string, string] {
  const end = body.indexOf(0)
  return [body.toString('utf8', 0, end), body.toString('utf8', end + 1, body.indexOf(0, end + 1))]
}

/**
 * Handles a Close. Drivers never reuse their numbered statement names, so the maps would otherwise
 * grow without bound.
 */
export function forgetClosed(body: Buffer, ...[statements, portals]: Map<string, unknown>[]): void {
  const known = body.toString('latin1', 0, 1) === 'S' ? statements : portals
  known?.delete(body.toString('utf8', 1, body.length - 1))
}

/** One execution of a text. */
export interface Execution {
  readonly sql: string
  /** The parameters that may be keys, as text. The others are empty. */
  readonly values: readonly string[]
  /** Whether its transaction was still open when production responded. */
  readonly keepsLocks?: boolean
}

/** The prepared statements and portals of a session. */
export class PreparedTexts {
  private readonly statements = new Map<string, string>()
  private readonly portals = new Map<string, Execution>()

  /** Names are also looked up in `base`, which is never changed. */
  constructor(private readonly base?: PreparedTexts) {}

  /** `texts` are those that a request executes, or those that it prepares if it executes none. */
  read(request: Buffer): {
    readonly texts: readonly string[]
    readonly executions: readonly Execution[]
  } {
    const executions: Execution[] = []
    const parsed: string[] = []
    for (const { type, body } of splitWireMessages(request)) {
      if (type === 'Q')
        executions.push({ sql: body.toString('utf8', 0, body.length - 1), values: [] })
      else if (type === 'P') {
        const [name, sql] = readTwoStrings(body)
        this.statements.set(name, sql)
        parsed.push(sql)
      } else if (type === 'B') {
        const [portal, name] = readTwoStrings(body)
        const sql = this.statements.get(name) ?? this.base?.statements.get(name) ?? ''
        this.portals.set(portal, { sql, values: readKeyValues(body) })
      } else if (type === 'C') forgetClosed(body, this.statements, this.portals)
      else if (type === 'E') {
        const name = body.toString('utf8', 0, body.indexOf(0))
        executions.push(
          this.portals.get(name) ?? this.base?.portals.get(name) ?? { sql: '', values: [] },
        )
      }
    }
    return { texts: executions.length > 0 ? executions.map(({ sql }) => sql) : parsed, executions }
  }
}

/** The length of a UUID. */
const KEY_BYTES_MAX = 36

function readKeyValues(body: Buffer): readonly string[] {
  try {
    const bind = readFrontendMessage({ type: 'B', body })
    if (bind.kind !== 'bind') return []
    return bind.parameters.map((value, at) => {
      if (!value || value.length > KEY_BYTES_MAX) return ''
      if ((bind.parameterFormats[at] ?? bind.parameterFormats[0]) !== 1) return value.toString()
      // A leading zero byte rules out text, so this is a binary integer.
      const isInteger = value[0] === 0 && [2, 4, 8].includes(value.length)
      return isInteger ? BigInt(`0x${value.toString('hex')}`).toString() : ''
    })
  } catch (error) {
    if (error instanceof ProtocolError) return []
    throw error
  }
}

const LOCKS = /\bfor\s+(?:no\s+key\s+)?(?:update|share|key\s+share)\b|\bpg_\w*lock\w*\b/i

/** Whether the exchange changes nothing, so that its order relative to other reads does not matter. */
export function isReadOnlyExchange({ texts }: Pick<Exchange, 'texts'>): boolean {
  return texts.every((sql) => isRead(sql) && changesNothing(sql) && !LOCKS.test(sql))
}

const ABOUT_SERVER =
  /^\s*(?:explain|show)\b|\b(?:pg_\w+|reg(?:class|type|proc|namespace|role)|[xc]m(?:in|ax)|ctid|tableoid|txid_\w+|inet_\w+|current_setting)\b/i

/** Whether the SQL reads server-specific ids, statistics or settings, as drivers and psql's \d do. */
export function isAboutServer(sql: string): boolean {
  return ABOUT_SERVER.test(sql)
}

/** Whether it is safe to send to an externally replicated copy. This includes transaction control. */
export function changesNoTable({ texts }: Pick<Exchange, 'texts'>): boolean {
  return texts.every((sql) => {
    const { writes, writesAnything, writesFiles } = readEffects(sql)
    const isOwn = writes.every(({ type }) => /^(?:STATEMENT|CURSOR|VARIABLE)$/.test(type))
    return isOwn && !writesAnything && !writesFiles && !LOCKS.test(sql)
  })
}

/** This exceeds the size of a driver's prepared statement cache. */
const REMEMBERED_MAX = 2_000

/**
 * The requests that restore a session after a reconnect: its settings, its temporary tables
 * (without rows) and its named prepared statements.
 */
export class SessionMemory {
  /** Keyed by content, because pools repeat the same settings for days. */
  private readonly requests = new Map<string, Buffer>()

  add({ request, texts }: Exchange): void {
    if (texts.some((sql) => /^\s*(?:discard|reset|deallocate)\s+all\b/i.test(sql)))
      this.requests.clear()
    const preparation = extractNamedParses(request)
    if (preparation) this.keep(preparation)
    else if (texts.length > 0 && texts.every(setsSessionState)) this.keep(request)
  }

  get all(): readonly Buffer[] {
    return [...this.requests.values()]
  }

  /** A repeated request moves to the end, because others may have overridden it in between. */
  keep(request: Buffer): void {
    const key = request.toString('latin1')
    this.requests.delete(key)
    this.requests.set(key, request)
    const [oldest = ''] = this.requests.keys()
    if (this.requests.size > REMEMBERED_MAX) this.requests.delete(oldest)
  }
}

/** Extracts the Parse messages for named statements, as a request that executes nothing. */
export function extractNamedParses(request: Buffer): Buffer | undefined {
  const parsed = splitWireMessages(request).filter(
    ({ type, body }) => type === 'P' && body[0] !== 0,
  )
  return parsed.length > 0 ? Buffer.concat([...parsed.map(({ whole }) => whole), SYNC]) : undefined
}

const SYNC = Buffer.from([0x53, 0, 0, 0, 4])

function setsSessionState(sql: string): boolean {
  return (
    leavesSessionState(sql) &&
    !/^\s*(?:begin|start|copy|merge|call|do|truncate|vacuum|checkpoint)\b/i.test(sql)
  )
}
