import { SERVER_KEY } from '../stream/format.js'
import type { CandidateSession } from './candidate-session.js'
import type { Capture } from './capture.js'
import { type Exchange, KEPT_BYTES_MAX, SessionMemory } from './exchange.js'
import type { Operation } from './overlaps.js'
import { ResponseReader } from './read-exchange.js'

/** Startup parameters that are not passed on: the application's login, and the replication mode. */
const OWN_PARAMETERS = new Set(['user', 'database', 'replication'])

/** The memory overhead of an exchange, besides its request. */
const EXCHANGE_BYTES = 500

const USES_TABLE = /\b(?:from|into|update|call|execute)\b/i

/** The state of one application session that is replayed on the candidate. */
export class ShadowedSession {
  readonly today = new ResponseReader()
  readonly candidate = new ResponseReader()
  readonly memory = new SessionMemory()
  /** The requests of the open transaction, kept to resend them if the candidate loses it. */
  transaction: Exchange[] = []
  private transactionBytes = 0
  /** The first requests of the transaction, one of which takes its snapshot. */
  snapshots: Operation[] = []
  private hasSnapshot = false
  connection: CandidateSession | undefined
  /** Why the candidate's transaction has diverged from production's. Cleared when the transaction ends. */
  apart: string | undefined
  /** Why nothing more of this session may be sent to the candidate. */
  objection: string | undefined

  readonly startup: Readonly<Record<string, string>>
  /** The application's database, which defaults to its user name. */
  readonly database: string | undefined
  readonly server: string | undefined

  /** `startup`: the parameters of the startup message as JSON. */
  constructor(
    startup: Buffer,
    readonly capture: Capture,
  ) {
    const parameters = JSON.parse(startup.toString('utf8')) as Readonly<Record<string, string>>
    this.startup = dropLoginParameters(parameters)
    this.database = parameters.database || parameters.user
    this.server = parameters[SERVER_KEY]
  }

  /** Whether the transaction was too large to keep, so that `transaction` lacks its end. */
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

function dropLoginParameters(
  parameters: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(parameters).filter(
      ([name]) => !OWN_PARAMETERS.has(name) && !name.startsWith('_pq_'),
    ),
  )
}
