import { DuckDBInstance } from '@duckdb/node-api'
import { confine } from '../targets/duckdb/confine.js'
import { keepByteOrderMarks } from '../targets/duckdb/node-api-fixes.js'
import type { EngineSession } from './engine.js'
import { LocalSession } from './local/session.js'

export interface LocalEngineOptions {
  /** `:memory:` or a file. */
  readonly path: string
  readonly threads?: number
  /** DuckDB's own configuration, by its names. */
  readonly config?: Readonly<Record<string, string>>
  /** The only folders whose files it can use (see confine); undefined for all. */
  readonly folders?: readonly string[]
}

/** An engine over one DuckDB in this process. Closing it closes the sessions that are still open. */
export interface LocalEngine {
  open(): Promise<EngineSession>
  close(): Promise<void>
}

/** Each session is a connection of its own, in UTC. Throws node-api's error if DuckDB cannot be opened. */
export async function openLocalEngine(options: LocalEngineOptions): Promise<LocalEngine> {
  const { path, threads = 1, config = {}, folders } = options
  keepByteOrderMarks()
  const instance = await DuckDBInstance.create(path, {
    ...config,
    threads: String(threads),
  })
  if (folders) {
    const admin = await instance.connect()
    await confine(admin, folders)
    admin.disconnectSync()
  }
  const sessions = new Set<EngineSession>()
  return {
    open: async () => {
      const connection = await instance.connect()
      await connection.run("SET TimeZone = 'UTC'")
      const session = new LocalSession(connection, () => sessions.delete(session))
      sessions.add(session)
      return session
    },
    close: async () => {
      await Promise.all([...sessions].map((session) => session.close()))
      instance.closeSync()
    },
  }
}
