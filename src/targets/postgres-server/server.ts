import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type RunningProgram, startSupervised } from '../processes/supervisor.js'
import type { PostgresBinaries } from './data-folder.js'

const READY_TIMEOUT_MS = 60_000
const READY_POLL_MS = 20
const LOG_CHARACTERS_MAX = 4000

/** Settings of every server that goldeneye starts. Its data does not have to outlive this process. */
const SETTINGS: ServerSettings = {
  listen_addresses: '127.0.0.1',
  unix_socket_directories: '',
  // Room for the largest storm of 500 sessions, and for goldeneye's own connections.
  max_connections: 550,
  shared_buffers: '16MB',
  min_wal_size: '8MB',
  // PostgreSQL drops a cancel request that comes during Bind, and with JIT a Bind may take long to load the compiler.
  jit: 'off',
  // Statement errors are not logged, because tests cause them on purpose.
  log_min_messages: 'log',
  fsync: 'off',
  full_page_writes: 'off',
}

/** A standby connects with libpq, which would apply PGSSLMODE, PGSERVICE and the like, although they describe the user's server. */
const WITHOUT_PG_VARIABLES = String.raw`unset PGHOST $(env | sed -n 's/^\(PG[A-Z_]*\)=.*/\1/p'); exec "$0" "$@"`

export type ServerSettings = Readonly<Record<string, string | number>>

export interface ServerPlan {
  readonly programs: PostgresBinaries
  readonly data: string
  readonly port: number
  readonly settings: ServerSettings
  /** The parent folder shared by several servers. It is removed once it is empty. */
  readonly around?: string
}

/**
 * Starts a server without waiting for it (see waitForServer). The data folder's parent is removed
 * when the server exits.
 */
export function startServer({
  programs,
  data,
  port,
  settings,
  around,
}: ServerPlan): RunningProgram {
  const all = { ...SETTINGS, port, ...settings }
  return startSupervised({
    program: '/bin/sh',
    arguments: [
      ...['-c', WITHOUT_PG_VARIABLES, join(programs.directory, 'postgres')],
      '-D',
      data,
      ...Object.entries(all).flatMap(([name, value]) => ['-c', `${name}=${value}`]),
    ],
    account: programs.account,
    directory: dirname(data),
    around,
  })
}

/** Waits until the server accepts connections. Throws with the server's log if it exits or takes too long. */
export function waitForServer({ process: keeper }: RunningProgram, data: string): Promise<void> {
  return new Promise((resolve, reject) => {
    let log = ''
    const end = (then: () => void) => {
      clearTimeout(timer)
      clearInterval(poll)
      then()
    }
    const refuse = (why: string) => end(() => reject(new Error(`PostgreSQL ${why}: ${log}`)))
    const timer = setTimeout(
      refuse,
      READY_TIMEOUT_MS,
      `was not ready within ${READY_TIMEOUT_MS} ms`,
    )
    const poll = setInterval(() => isReady(data) && end(resolve), READY_POLL_MS)
    keeper.stderr?.setEncoding('utf8').on('data', (text: string) => {
      log = (log + text).slice(-LOG_CHARACTERS_MAX)
    })
    keeper.once('exit', () => refuse('ended'))
  })
}

/**
 * Reads the server's status file, which works wherever the log goes. A standby is ready once it
 * serves reads.
 */
function isReady(data: string): boolean {
  const file = join(data, 'postmaster.pid')
  return existsSync(file) && /^ready\b/m.test(readFileSync(file, 'utf8'))
}
