import { DuckDBInstance } from '@duckdb/node-api'
import { restrictFileAccess } from '../targets/duckdb/confine.js'
import { keepByteOrderMarks } from '../targets/duckdb/node-api-fixes.js'
import type { EngineSession } from './engine.js'
import { LocalSession } from './local/session.js'

export interface LocalEngineOptions {
  /** `:memory:` or a file. */
  readonly path: string
  readonly threads?: number
  /** DuckDB configuration options. */
  readonly config?: Readonly<Record<string, string>>
  /** The only folders that DuckDB may access (see confine). Undefined allows all. */
  readonly folders?: readonly string[]
}

/** An engine backed by one in-process DuckDB. Closing it closes any open sessions. */
export interface LocalEngine {
  open(): Promise<EngineSession>
  close(): Promise<void>
}

/** Each session gets its own connection, in UTC. Throws node-api's error if DuckDB cannot be opened. */
export async function openLocalEngine(options: LocalEngineOptions): Promise<LocalEngine> {
  const { path, threads = 1, config = {}, folders } = options
  keepByteOrderMarks()
  const instance = await DuckDBInstance.create(path, {
    ...config,
    threads: String(threads),
  })
  if (folders) {
    const admin = await instance.connect()
    await restrictFileAccess(admin, folders)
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
