import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import pLimit, { type LimitFunction } from 'p-limit'
import { DelegatingSession } from '../../src/lab/delegating-session.js'
import type { EngineParameter, EngineResult, EngineSession } from '../../src/lab/engine.js'
import { openLocalEngine } from '../../src/lab/local-engine.js'
import { Connection } from '../../src/lab/pgwire/connection.js'
import { newBackendKey, performHandshake, sendWelcome } from '../../src/lab/pgwire/handshake.js'
import { PgSession } from '../../src/lab/pgwire/pg-session.js'
import { bindVolatile } from '../../src/lab/statement/bind-volatile.js'
import { changesNothing } from '../../src/sql/effects.js'
import { isRead } from '../../src/sql/statement-kind.js'
import { BuggySession } from './recorded-bugs.js'
import type { Victim } from './sabotage.js'

/** One statement as it reaches one node. */
export interface Arrival extends Victim {
  /** The schema of the running case. The connection that creates schemas and reads states has none. */
  readonly schema: string | undefined
  readonly node: number
  /** The client is connected to another node, and does not see this result. */
  readonly isReplicated: boolean
  readonly isIdle: boolean
}

export interface SabotagingServer {
  readonly url: string
  close(): Promise<void>
}

interface ServerOptions {
  readonly hasBugs?: boolean
  /** Several nodes replicate each write before they acknowledge it. */
  readonly nodes?: number
  /** Executes a statement, correctly or not. */
  readonly intercept: (arrival: Arrival) => Promise<EngineResult>
}

/** Serves in-memory DuckDBs on free loopback ports. */
export async function startSabotagingServer(options: ServerOptions): Promise<SabotagingServer> {
  const engines = await Promise.all(
    Array.from({ length: options.nodes ?? 1 }, () => openLocalEngine({ path: ':memory:' })),
  )
  const cluster = { ...options, inOrder: pLimit(engines.length > 1 ? 1 : Infinity) }
  const clients = new Map<Socket, Promise<unknown>>()
  const servers = engines.map((_, node) =>
    createServer({ noDelay: true }, (socket) => {
      const open = async (connection: Connection) =>
        new SabotagedSession(await Promise.all(engines.map((one) => one.open())), {
          ...cluster,
          node,
          connection,
        })
      const served = serve(socket, open).catch(() => socket.destroy())
      clients.set(
        socket,
        served.finally(() => clients.delete(socket)),
      )
    }),
  )
  await Promise.all(servers.map((server) => once(server.listen(0, '127.0.0.1'), 'listening')))
  const hosts = servers.map((server) => `127.0.0.1:${(server.address() as AddressInfo).port}`)
  return {
    url: `postgres://bench@${hosts.join()}/db?sslmode=disable`,
    close: async () => {
      for (const server of servers) server.close()
      for (const socket of clients.keys()) socket.destroy()
      await Promise.all(clients.values())
      await Promise.all(engines.map((engine) => engine.close()))
    },
  }
}

async function serve(
  socket: Socket,
  open: (connection: Connection) => Promise<EngineSession>,
): Promise<void> {
  let session: PgSession | undefined
  const connection = new Connection(socket, () => session?.cancel())
  try {
    if (!(await performHandshake(connection, { authenticate: undefined, cancel: () => undefined })))
      return
    session = new PgSession(connection, await open(connection), () => open(connection))
    sendWelcome(connection, newBackendKey(1))
    await session.run()
  } finally {
    await session?.close()
    connection.end()
  }
}

interface SessionOptions extends ServerOptions {
  readonly node: number
  readonly connection: Connection
  readonly inOrder: LimitFunction
}

class SabotagedSession extends DelegatingSession {
  private schema: string | undefined

  constructor(
    private readonly all: readonly EngineSession[],
    private readonly options: SessionOptions,
  ) {
    super(all[options.node] as EngineSession)
  }

  /** A single ALTER reaches `intercept` even if DuckDB's parser rejects it, so that a test can accept more. */
  override async split(sql: string): Promise<readonly string[]> {
    return /^ALTER [^;]*$/.test(sql) ? [sql] : super.split(sql)
  }

  override execute(sql: string, parameters: readonly EngineParameter[]): Promise<EngineResult> {
    const { node, inOrder } = this.options
    this.schema ??= /^SET search_path = '(goldeneye_\w+)'/.exec(sql)?.[1]
    const isLocal =
      this.all.length === 1 || (isRead(sql) && changesNothing(sql) && this.status() === 'I')
    if (isLocal) return this.executeOn(node, sql, { sql, parameters })
    return inOrder(async () => {
      const bound =
        this.status() === 'E' ? sql : await bindVolatile(sql, (calls) => this.evaluate(calls))
      const results = this.all.map((_, at) => this.executeOn(at, sql, { sql: bound, parameters }))
      await Promise.allSettled(results)
      return results[node] as Promise<EngineResult>
    })
  }

  override async close(): Promise<void> {
    await Promise.all(this.all.map((session) => session.close()))
  }

  private async executeOn(
    node: number,
    sql: string,
    bound: { readonly sql: string; readonly parameters: readonly EngineParameter[] },
  ): Promise<EngineResult> {
    const { schema, options } = this
    const plain = this.all[node] as EngineSession
    const session = options.hasBugs && schema !== undefined ? new BuggySession(plain) : plain
    return options.intercept({
      sql,
      schema,
      node,
      isReplicated: node !== options.node,
      isIdle: plain.status() === 'I',
      execute: (other) =>
        session.execute(other ?? bound.sql, other && !other.includes('$1') ? [] : bound.parameters),
      dropConnection: () => options.connection.destroy(),
    })
  }

  private async evaluate(calls: readonly string[]): Promise<readonly string[]> {
    const literals = calls.map(
      (call) => `format('CAST(''{}'' AS {})', (${call})::VARCHAR, typeof(${call}))`,
    )
    return (await this.inner.execute(`SELECT ${literals.join()}`, [])).rows[0] as string[]
  }
}
