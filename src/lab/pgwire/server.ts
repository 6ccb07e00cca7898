import { once } from 'node:events'
import { createServer, type Socket } from 'node:net'
import type { Mutations, OnActed } from '../../mutants/mutants.js'
import { buildErrorResponse } from '../../wire/server/messages.js'
import { ProtocolError } from '../../wire/server/protocol-error.js'
import { type Engine, EngineError } from '../engine.js'
import { ClientsBehindProxy } from './clients-behind-proxy.js'
import { Connection } from './connection.js'
import {
  type Authenticate,
  type BackendKey,
  newBackendKey,
  performHandshake,
  sendWelcome,
} from './handshake.js'
import { PgSession } from './pg-session.js'
import { sqlstateOf } from './sqlstate.js'

/** A client has this long to finish its start-up and authentication. */
const AUTHENTICATION_MS_MAX = 60_000
const CONNECTIONS_MAX = 1000

export interface PgServerOptions {
  readonly host: string
  /** 0 for any free port. */
  readonly port: number
  readonly engine: Engine
  readonly authenticate?: Authenticate
  /** This set may change. A connection keeps the mutants that were enabled when it opened. */
  readonly mutations: Mutations
  readonly onActed?: OnActed
  /** Whether this node is a follower. Default: never. */
  readonly follows?: () => boolean
}

export interface PgServer {
  readonly port: number
  /** Connections that are open now, authenticated or not. */
  connections(): number
  /** Ends all connections and waits for their sessions. */
  close(): Promise<void>
}

/** Listens for PostgreSQL clients (protocol 3.0) and gives each an engine session. The caller closes the engine. */
export async function startPgServer(options: PgServerOptions): Promise<PgServer> {
  const clients = new Clients(options)
  const proxied = new ClientsBehindProxy({
    ...options,
    isStandby: options.follows ?? (() => false),
    accept: (socket) => clients.accept(socket),
  })
  const server = createServer((socket) => proxied.accept(socket))
  await once(server.listen(options.port, options.host), 'listening')
  const address = server.address()
  return {
    port: typeof address === 'object' && address ? address.port : options.port,
    connections: () => clients.count,
    close: async () => {
      const closed = new Promise<void>((resolve) => server.close(() => resolve()))
      await clients.close()
      await proxied.close()
      await closed
    },
  }
}

interface Client {
  readonly connection: Connection
  readonly key: BackendKey
  readonly done: Promise<unknown>
  cancel: () => void
}

class Clients {
  private readonly open = new Map<number, Client>()
  private nextId = 1

  constructor(private readonly options: PgServerOptions) {}

  get count(): number {
    return this.open.size
  }

  accept(socket: Socket): void {
    const key = newBackendKey(this.nextId)
    this.nextId += 1
    const connection = new Connection(socket, () => this.open.get(key.processId)?.cancel())
    const done = this.serve(connection, key).finally(() => this.open.delete(key.processId))
    this.open.set(key.processId, { connection, key, done, cancel: () => undefined })
  }

  async close(): Promise<void> {
    for (const { connection } of this.open.values()) connection.destroy()
    await Promise.all([...this.open.values()].map(({ done }) => done))
  }

  /** Serves one connection from its first byte to its last. An error ends only this connection. */
  private async serve(connection: Connection, key: BackendKey): Promise<void> {
    try {
      await this.converse(connection, key)
    } catch (error) {
      connection.send(buildErrorResponse({ severity: 'FATAL', ...reportOf(error) }))
    }
    connection.end()
  }

  private async converse(connection: Connection, key: BackendKey): Promise<void> {
    const tooLate = setTimeout(() => connection.destroy(), AUTHENTICATION_MS_MAX)
    const login = await performHandshake(connection, {
      authenticate: this.options.authenticate,
      cancel: (wanted) => this.cancel(wanted),
    }).finally(() => clearTimeout(tooLate))
    if (!login) return
    if (this.count > CONNECTIONS_MAX) {
      throw new ProtocolError('sorry, too many clients already', '53300', true)
    }
    const open = () => this.options.engine.open(login)
    const answering = new PgSession(connection, await open(), open)
    try {
      const client = this.open.get(key.processId)
      if (client) client.cancel = () => answering.cancel()
      sendWelcome(connection, key)
      await answering.run()
    } finally {
      await answering.close()
    }
  }

  private cancel({ processId, secret }: BackendKey): void {
    const client = this.open.get(processId)
    if (client?.key.secret === secret) client.cancel()
  }
}

function reportOf(error: unknown): { readonly sqlstate: string; readonly message: string } {
  // Copies the fields one by one, because spreading an error with `...` loses its message.
  if (error instanceof ProtocolError) return { sqlstate: error.sqlstate, message: error.message }
  if (error instanceof EngineError) return { sqlstate: sqlstateOf(error), message: error.message }
  const message = error instanceof Error ? error.message : String(error)
  return { sqlstate: 'XX000', message: `internal error: ${message}` }
}
