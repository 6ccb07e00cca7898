import { createRequire } from 'node:module'
import { Duplex } from 'node:stream'
import type pg from 'pg'
import {
  GUARDED_OIDS,
  parseWithNodePostgres,
} from '../../../values/postgres/node-postgres-values.js'

/** The package's entry point would switch to libpq if NODE_PG_FORCE_NATIVE is set. */
const loadClient = () =>
  createRequire(import.meta.url)('pg/lib/client.js') as typeof pg.Client & {
    readonly Query: new (config: QueryRequest, callback: QueryCallback) => pg.Query
  }

/** The arguments of `client.query`. */
export interface QueryRequest {
  readonly text: string
  readonly values: readonly unknown[]
  readonly name?: string
  readonly queryMode?: 'extended'
  readonly rowMode: 'array'
}

type QueryCallback = (
  error: Error | null,
  results?: pg.QueryArrayResult | pg.QueryArrayResult[],
) => void

/** What the application gets from a query. */
export type QueryResponse =
  | { readonly kind: 'results'; readonly results: readonly pg.QueryArrayResult[] }
  /** The server's ErrorResponse. */
  | { readonly kind: 'error' }
  /** An exception or `error` event in node-postgres, and the message that caused it. */
  | { readonly kind: 'exception'; readonly error: Error; readonly message: Buffer }

/** These settings override the PG* environment variables. The client never connects with them. */
const UNUSED_SETTINGS = {
  host: 'unused.invalid',
  port: 1,
  user: 'unused',
  database: 'unused',
  password: 'unused',
  ssl: false,
  sslnegotiation: 'postgres',
} as const

/** AuthenticationOk and ReadyForQuery. */
const LOGGED_IN = Buffer.from('R\0\0\0\x08\0\0\0\0Z\0\0\0\x05I', 'latin1')

const DATA_ROW = 'D'.charCodeAt(0)

/** Collects what the client writes, in place of a socket. */
class MemorySocket extends Duplex {
  readonly written: Buffer[] = []

  connect(): void {}

  setNoDelay(): void {}

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.written.push(chunk)
    done()
  }
}

/**
 * A real `pg.Client` whose caller carries its messages to and from a connection that is already
 * logged in. It has no socket or timer, so it needs no closing. Do not reuse it after an exception.
 */
export class BridgedClient {
  /** The response to the last query. Undefined until the client delivers one. */
  response: QueryResponse | undefined
  private readonly Client = loadClient()
  private readonly socket = new MemorySocket()
  private readonly client = new this.Client({ ...UNUSED_SETTINGS, stream: () => this.socket })
  private message: Buffer = LOGGED_IN
  private isRowParsed = false
  /** node-postgres reports a type parser's exception only at the end of the response. */
  private unparsedRow: Buffer | undefined

  constructor() {
    this.client.on('error', (error) => this.fail(error))
    for (const oid of GUARDED_OIDS)
      this.client.setTypeParser(oid, (text) => parseWithNodePostgres(oid, text))
    this.client.connect(() => undefined)
    this.receive(LOGGED_IN)
  }

  /** Starts a query and returns the messages that the client sends for it. */
  query(request: QueryRequest): Buffer {
    this.response = undefined
    this.socket.written.length = 0
    const query = new this.Client.Query(request, (error, results = []) => {
      // A DatabaseError is named after its protocol message.
      if (error && error.name !== 'error') this.fail(error)
      else
        this.response ??= error ? { kind: 'error' } : { kind: 'results', results: [results].flat() }
    })
    query.on('row', () => {
      this.isRowParsed = true
    })
    this.client.query(query)
    return Buffer.concat(this.socket.written.splice(0))
  }

  /**
   * Passes one whole message from the server to the client. Never throws. `readMessage` must have
   * accepted the message, because node-postgres loops forever on an unterminated error or notice.
   */
  receive(message: Buffer): void {
    if (this.response?.kind === 'exception') return
    this.message = message
    this.isRowParsed = false
    try {
      this.socket.emit('data', message)
    } catch (error) {
      this.fail(error instanceof Error ? error : new Error('unknown exception'))
    }
    if (message[0] === DATA_ROW && !this.isRowParsed) this.unparsedRow ??= Buffer.from(message)
  }

  private fail(error: Error): void {
    if (this.response?.kind === 'exception') return
    const message = this.unparsedRow ?? Buffer.from(this.message)
    this.response = { kind: 'exception', error, message }
  }
}
