import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { DelegatingSession } from '../../src/lab/delegating-session.js'
import type { EngineParameter, EngineResult, EngineSession } from '../../src/lab/engine.js'
import { type LocalEngine, openLocalEngine } from '../../src/lab/local-engine.js'
import { Connection } from '../../src/lab/pgwire/connection.js'
import { newBackendKey, performHandshake, sendWelcome } from '../../src/lab/pgwire/handshake.js'
import { PgSession } from '../../src/lab/pgwire/pg-session.js'
import { BuggySession } from './recorded-bugs.js'
import { executeSabotaged } from './sabotage.js'
import type { Traffic } from './traffic.js'

export interface SabotagingServer {
  readonly url: string
  close(): Promise<void>
}

interface ServerOptions {
  readonly hasBugs: boolean
  readonly traffic: Traffic
}

/** Serves one in-memory DuckDB on a free loopback port, and sabotages the statements that `traffic` selects. */
export async function startSabotagingServer(options: ServerOptions): Promise<SabotagingServer> {
  const engine = await openLocalEngine({ path: ':memory:' })
  const clients = new Map<Socket, Promise<unknown>>()
  const server = createServer((socket) => {
    const served = serve(socket, engine, options).catch(() => socket.destroy())
    clients.set(
      socket,
      served.finally(() => clients.delete(socket)),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `postgres://bench@127.0.0.1:${(server.address() as AddressInfo).port}/db?sslmode=disable`,
    close: async () => {
      server.close()
      for (const socket of clients.keys()) socket.destroy()
      await Promise.all(clients.values())
      await engine.close()
    },
  }
}

async function serve(socket: Socket, engine: LocalEngine, options: ServerOptions): Promise<void> {
  let session: PgSession | undefined
  const connection = new Connection(socket, () => session?.cancel())
  const open = async () => new SabotagedSession(await engine.open(), connection, options)
  try {
    if (!(await performHandshake(connection, { authenticate: undefined, cancel: () => undefined })))
      return
    session = new PgSession(connection, await open(), open)
    sendWelcome(connection, newBackendKey(1))
    await session.run()
  } finally {
    await session?.close()
    connection.end()
  }
}

class SabotagedSession extends DelegatingSession {
  /** The schema of the running case. The connection that creates schemas and reads the final state has none. */
  private schema: string | undefined

  constructor(
    inner: EngineSession,
    private readonly connection: Connection,
    private readonly options: ServerOptions,
  ) {
    super(inner)
  }

  override execute(sql: string, parameters: readonly EngineParameter[]): Promise<EngineResult> {
    const { hasBugs, traffic } = this.options
    this.schema ??= /^SET search_path = '(goldeneye_\w+)'/.exec(sql)?.[1]
    if (this.schema === undefined) return this.inner.execute(sql, parameters)
    const session = hasBugs ? new BuggySession(this.inner) : this.inner
    const execute = (other = sql) => session.execute(other, parameters)
    const sabotage = traffic.observe(this.schema, sql)
    if (!sabotage) return execute()
    return executeSabotaged(sabotage, {
      sql,
      execute,
      dropConnection: () => this.connection.destroy(),
    })
  }
}
