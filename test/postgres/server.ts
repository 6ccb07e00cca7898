import { appendFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ConnectionSettings } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import {
  findPostgres,
  type InstallationSearchResult,
} from '../../src/targets/postgres-server/binaries.js'
import { chownToAccount, OWNER, runInitdb } from '../../src/targets/postgres-server/data-folder.js'
import {
  type ServerSettings,
  startServer,
  waitForServer,
} from '../../src/targets/postgres-server/server.js'
import { findFreePorts } from '../../src/targets/processes/free-ports.js'
import { type Certificate, makeCertificate } from './certificate.js'

/** A free port may be taken before the server binds it, so startup is retried. */
const STARTS_MAX = 3

/** A user that must connect with TLS and a password. Tests create the role. */
export const SEALED_USER = 'sealed'

/** A running PostgreSQL that belongs to this test. */
export interface Postgres {
  readonly major: number
  /** Holds all of the server's files, and is removed when it stops. */
  readonly directory: string
  /** Connects as the owner, without TLS or a password. */
  readonly settings: ConnectionSettings
  /** The server's TLS certificate, or undefined if openssl is unavailable. */
  readonly certificate: Certificate | undefined
  readonly stop: () => Promise<void>
}

/** The reason why PostgreSQL is unavailable. Its tests are then skipped. */
export interface NoPostgres {
  readonly reason: string
}

/** Additional server configuration. */
export interface ExtraConfig {
  /** Lines of pg_hba.conf. */
  readonly rules?: readonly string[]
  readonly settings?: (own: { readonly directory: string }) => ServerSettings
}

/**
 * Starts a fresh PostgreSQL on a free loopback port in its own directory, which takes about a
 * second. Throws with the server's log if it is installed but fails to start.
 */
export async function startPostgres(more: ExtraConfig = {}): Promise<Postgres | NoPostgres> {
  const found = findPostgres({ path: process.env.PATH })
  if (found.kind === 'none') return { reason: `${found.reason}; ${found.hint}` }
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await start(found, more)
    } catch (error) {
      if (attempt === STARTS_MAX || !/could not bind/.test(String(error))) throw error
    }
  }
}

async function start(
  programs: Extract<InstallationSearchResult, { kind: 'found' }>,
  { rules = [], settings: own = () => ({}) }: ExtraConfig,
): Promise<Postgres> {
  const { account, major } = programs
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-postgres-'))
  const data = join(directory, 'data')
  try {
    const certificate = makeCertificate(directory)
    chownToAccount(account, [directory, certificate?.certificatePath, certificate?.keyPath])
    runInitdb(programs, data)
    const sealed = `hostssl all ${SEALED_USER} 127.0.0.1/32 scram-sha-256`
    appendFileSync(join(data, 'pg_hba.conf'), `${[sealed, ...rules].join('\n')}\n`)
    const [port] = (await findFreePorts(1)) as [number]
    const settings = { ...settingsFor(certificate, major), ...own({ directory }) }
    const server = startServer({ programs, data, port, settings })
    await waitForServer(server, data).catch(async (error: unknown) => {
      await server.stop()
      throw error
    })
    const owner = { host: '127.0.0.1', port, user: OWNER, database: 'postgres' }
    const { stop } = server
    return { major, directory, settings: { ...owner, sslMode: 'disable' }, certificate, stop }
  } catch (error) {
    rmSync(directory, { recursive: true, force: true })
    throw error
  }
}

function settingsFor(certificate: Certificate | undefined, major: number): ServerSettings {
  const common = {
    max_connections: 40,
    autovacuum: 'off',
    synchronous_commit: 'off',
    logging_collector: 'on',
    // Tests read one file per format, and PostgreSQL would rotate it at midnight.
    log_rotation_age: '0',
    log_rotation_size: '0',
    log_destination: major < 15 ? 'csvlog' : 'csvlog,jsonlog',
  }
  if (!certificate) return common
  return {
    ...common,
    ssl: 'on',
    ssl_cert_file: certificate.certificatePath,
    ssl_key_file: certificate.keyPath,
  }
}
