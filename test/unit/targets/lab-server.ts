import { onTestFinished } from 'vitest'
import { openLocalEngine } from '../../../src/lab/local-engine.js'
import { type PgServerOptions, startPgServer } from '../../../src/lab/pgwire/server.js'
import { NO_MUTATIONS } from '../../../src/mutants/mutants.js'

/** Starts one DuckDB behind the lab's protocol server on a free port. It stops when the test ends. */
export async function startServer(
  authenticate?: PgServerOptions['authenticate'],
  database: { readonly path: string; readonly access?: 'READ_ONLY' } = { path: ':memory:' },
): Promise<{ readonly port: number; readonly stop: () => Promise<void> }> {
  const { path, access } = database
  const engine = await openLocalEngine({ path, ...(access && { config: { access_mode: access } }) })
  const options = { host: '127.0.0.1', port: 0, engine, authenticate, mutations: NO_MUTATIONS }
  const server = await startPgServer(options)
  let stopping: Promise<void> | undefined
  const stop = () => {
    stopping ??= server.close().then(() => engine.close())
    return stopping
  }
  onTestFinished(stop)
  return { port: server.port, stop }
}
