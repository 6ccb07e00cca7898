import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { openLocalEngine } from '../../src/lab/local-engine.js'
import { Connection } from '../../src/lab/pgwire/connection.js'
import {
  type BackendKey,
  newBackendKey,
  performHandshake,
  sendWelcome,
} from '../../src/lab/pgwire/handshake.js'
import { PgSession } from '../../src/lab/pgwire/pg-session.js'
import type { WireMessage } from '../../src/wire/server/frame-reader.js'
import { buildErrorResponse } from '../../src/wire/server/messages.js'
import { ProtocolError } from '../../src/wire/server/protocol-error.js'
import type { BuggySession, ServerBug } from './bug.js'

const HOST = '127.0.0.1'

export interface Server {
  readonly url: string
  /** How often the bug has acted. */
  readonly countActs: () => number
}

/** Serves a new in-memory DuckDB on a free loopback port. It is healthy if there is no bug. */
export async function withServer<T>(
  bug: ServerBug | undefined,
  use: (server: Server) => Promise<T>,
): Promise<T> {
  const engine = await openLocalEngine({ path: ':memory:' })
  let actCount = 0
  const acted = (): void => {
    actCount += 1
  }
  const clients = new Clients(async () => {
    const session = await engine.open()
    return bug?.infect(session, acted) ?? session
  })
  const listener = createServer((socket) => clients.accept(socket))
  try {
    await once(listener.listen(0, HOST), 'listening')
    const { port } = listener.address() as AddressInfo
    const url = `postgres://bench@${HOST}:${port}/memory?sslmode=disable`
    return await use({ url, countActs: () => actCount })
  } finally {
    listener.close()
    await clients.close()
    await engine.close()
  }
}

/** A connection whose messages pass through its session first. */
class Client extends Connection {
  session: BuggySession | undefined
  answering: PgSession | undefined

  constructor(
    socket: Socket,
    readonly key: BackendKey,
  ) {
    super(socket, () => this.answering?.cancel())
  }

  override async messageFrame(bytesMax?: number): Promise<WireMessage | undefined> {
    const message = await super.messageFrame(bytesMax)
    return message && (this.session?.receive?.(message) ?? message)
  }
}

class Clients {
  private readonly served = new Map<Client, Promise<unknown>>()
  private count = 0

  constructor(private readonly openSession: () => Promise<BuggySession>) {}

  accept(socket: Socket): void {
    this.count += 1
    const client = new Client(socket, newBackendKey(this.count))
    const done = this.serve(client)
      .catch((error: unknown) => client.send(buildFatalError(error)))
      .finally(() => {
        client.end()
        this.served.delete(client)
      })
    this.served.set(client, done)
  }

  async close(): Promise<void> {
    for (const client of this.served.keys()) client.destroy()
    await Promise.all(this.served.values())
  }

  private async serve(client: Client): Promise<void> {
    const cancel = (key: BackendKey): void => this.cancel(key)
    if (!(await performHandshake(client, { authenticate: undefined, cancel }))) return
    const open = async (): Promise<BuggySession> => {
      client.session = await this.openSession()
      return client.session
    }
    client.answering = new PgSession(client, await open(), open)
    try {
      sendWelcome(client, client.key)
      await client.answering.run()
    } finally {
      await client.answering.close()
    }
  }

  private cancel({ processId, secret }: BackendKey): void {
    for (const { key, answering } of this.served.keys())
      if (key.processId === processId && key.secret === secret) answering?.cancel()
  }
}

function buildFatalError(error: unknown): WireMessage {
  const sqlstate = error instanceof ProtocolError ? error.sqlstate : 'XX000'
  const message = error instanceof Error ? error.message : String(error)
  return buildErrorResponse({ severity: 'FATAL', sqlstate, message })
}
