import type { CandidateSession } from './candidate-session.js'
import { type Exchange, KEPT_BYTES_MAX, PreparedTexts, SessionMemory } from './exchange.js'
import { AnswerReader } from './read-exchange.js'
import { Talk } from './talk.js'

/** The login of the application, and what would change how the connection is used. */
const OWN_PARAMETERS = new Set(['user', 'database', 'replication'])

/** What an exchange takes in memory beside its request. */
const EXCHANGE_BYTES = 500

/** One session of an application, on its way from today's server to the candidate. */
export class ShadowedSession {
  readonly prepared = new PreparedTexts()
  readonly today = new AnswerReader()
  readonly candidate = new AnswerReader()
  readonly memory = new SessionMemory()
  /** What was sent since the transaction began, to send it again where the candidate has lost it. */
  transaction: Exchange[] = []
  private transactionBytes = 0
  /** The candidate was changed while this transaction began there. */
  beganBeside = false
  connection: CandidateSession | undefined
  /** Why the candidate's transaction is another one than today's, until it ends. */
  apart: string | undefined
  talk = new Talk()
  open: OpenExchange | undefined

  readonly startup: Readonly<Record<string, string>>
  /** The application's database; without a name it is that of its user. */
  readonly database: string | undefined

  /** `startup`: the parameters of the startup message as JSON. */
  constructor(startup: Buffer) {
    const said = JSON.parse(startup.toString('utf8')) as Readonly<Record<string, string>>
    this.startup = withoutLogin(said)
    this.database = said.database || said.user
  }

  /** Whether the end of the transaction is missing in `transaction`. */
  get isTooLong(): boolean {
    return this.transactionBytes > KEPT_BYTES_MAX
  }

  remember(exchange: Exchange): void {
    this.transactionBytes += exchange.request.length + EXCHANGE_BYTES
    if (!this.isTooLong) this.transaction.push({ ...exchange, answer: undefined })
  }

  endTransaction(): void {
    this.transaction = []
    this.transactionBytes = 0
    this.beganBeside = false
  }

  drop(): void {
    this.connection?.close()
    this.connection = undefined
  }
}

export interface OpenExchange {
  request: Buffer[]
  answer: Buffer[]
  readonly sentAt: number
  /** Infinity while today's server has not answered. */
  answeredAt: number
  /** Whether it may have changed something; true while it is not known. */
  mayChange: boolean
  lastSentUs: number
  requestBytes: number
  answerBytes: number
}

function withoutLogin(said: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(said).filter(([name]) => !OWN_PARAMETERS.has(name) && !name.startsWith('_pq_')),
  )
}
