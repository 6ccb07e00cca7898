import { SERVER_KEY } from '../stream/format.js'
import type { CandidateSession } from './candidate-session.js'
import type { Capture } from './capture.js'
import { type Exchange, KEPT_BYTES_MAX, SessionMemory } from './exchange.js'
import type { Operation } from './overlaps.js'
import { AnswerReader } from './read-exchange.js'

/** The login of the application, and what would change how the connection is used. */
const OWN_PARAMETERS = new Set(['user', 'database', 'replication'])

/** What an exchange takes in memory beside its request. */
const EXCHANGE_BYTES = 500

const USES_TABLE = /\b(?:from|into|update|call|execute)\b/i

/** One session of an application, on its way from today's server to the candidate. */
export class ShadowedSession {
  readonly today = new AnswerReader()
  readonly candidate = new AnswerReader()
  readonly memory = new SessionMemory()
  /** What was sent since the transaction began, to send it again where the candidate has lost it. */
  transaction: Exchange[] = []
  private transactionBytes = 0
  /** The first requests of the transaction, one of which takes its snapshot. */
  snapshots: Operation[] = []
  private hasSnapshot = false
  connection: CandidateSession | undefined
  /** Why the candidate's transaction is another one than today's, until it ends. */
  apart: string | undefined
  /** Why nothing more of this session may be sent to the candidate. */
  objection: string | undefined

  readonly startup: Readonly<Record<string, string>>
  /** The application's database; without a name it is that of its user. */
  readonly database: string | undefined
  readonly server: string | undefined

  /** `startup`: the parameters of the startup message as JSON. */
  constructor(
    startup: Buffer,
    readonly capture: Capture,
  ) {
    const said = JSON.parse(startup.toString('utf8')) as Readonly<Record<string, string>>
    this.startup = withoutLogin(said)
    this.database = said.database || said.user
    this.server = said[SERVER_KEY]
  }

  /** Whether the end of the transaction is missing in `transaction`. */
  get isTooLong(): boolean {
    return this.transactionBytes > KEPT_BYTES_MAX
  }

  remember(exchange: Exchange): void {
    this.transactionBytes += exchange.request.length + EXCHANGE_BYTES
    if (!this.isTooLong) this.transaction.push({ ...exchange, answer: undefined })
  }

  /** The snapshot is taken at BEGIN or by the first statement that uses a table, depending on the server. */
  noteSnapshot(operation: Operation): void {
    if (this.hasSnapshot) return
    this.snapshots.push(operation)
    this.hasSnapshot = operation.activity.executions.some(({ sql }) => USES_TABLE.test(sql))
  }

  endTransaction(): void {
    this.transaction = []
    this.transactionBytes = 0
    this.snapshots = []
    this.hasSnapshot = false
  }

  drop(): void {
    this.connection?.close()
    this.connection = undefined
  }
}

function withoutLogin(said: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(said).filter(([name]) => !OWN_PARAMETERS.has(name) && !name.startsWith('_pq_')),
  )
}
