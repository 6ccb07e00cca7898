import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { ConnectionSettings } from '../postgres-protocol/settings/connection-settings.js'
import { findFreePorts } from '../processes/free-ports.js'
import { createTemporaryFolder } from '../processes/managed-folder.js'
import type { RunningProgram } from '../processes/supervisor.js'
import type { InstallationSearchResult } from './binaries.js'
import { chownToAccount, copyForStandby, OWNER, runInitdb } from './data-folder.js'
import { waitForStreaming } from './replication.js'
import { type ServerPlan, type ServerSettings, startServer, waitForServer } from './server.js'

/** `sync`: COMMIT returns once its changes are visible on every standby. `async`: standbys may lag. */
export type Replication = 'sync' | 'async'

export interface ClusterPlan {
  readonly programs: Extract<InstallationSearchResult, { readonly kind: 'found' }>
  readonly standbys: number
  readonly replication: Replication
  /** Additional settings for every server. */
  readonly settings?: ServerSettings
}

/** A primary and its streaming standbys, all started by this process. */
export interface PostgresCluster {
  readonly major: number
  /** The primary comes first. */
  readonly endpoints: readonly [ConnectionSettings, ...ConnectionSettings[]]
  /** The supervisor processes. The servers are their children. */
  readonly processIds: readonly number[]
  /**
   * Stops every server and resolves once their folders are removed. Both also happen if this
   * process dies.
   */
  readonly stop: () => Promise<void>
}

/** The maximum number of start attempts. A free port may be taken before the server binds it. */
const STARTS_MAX = 3

/**
 * Starts a cluster on free loopback ports, in about two seconds. Throws with PostgreSQL's message
 * on failure.
 */
export async function startPostgresCluster(plan: ClusterPlan): Promise<PostgresCluster> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await startCluster(plan)
    } catch (error) {
      if (attempt === STARTS_MAX || !/could not bind/.test(String(error))) throw error
    }
  }
}

async function startCluster(plan: ClusterPlan): Promise<PostgresCluster> {
  const { account, major } = plan.programs
  const directory = createTemporaryFolder('goldeneye-postgres-')
  const started: RunningProgram[] = []
  const stop = async () => {
    await Promise.all(started.map((server) => server.stop()))
    // The last server's supervisor has usually removed it already.
    rmSync(directory, { recursive: true, force: true, maxRetries: 3 })
  }
  try {
    chownToAccount(account, [directory])
    const servers = await prepareDataFolders(plan, directory)
    for (const server of servers) started.push(startServer(server))
    await Promise.all(
      started.map((kept, i) => waitForServer(kept, (servers[i] as ServerPlan).data)),
    )
    const [primary, ...standbys] = servers.map(({ port }) => buildLocalConnectionSettings(port))
    const endpoints = [primary as ConnectionSettings, ...standbys] as const
    await waitForStreaming(endpoints[0], { standbys: plan.standbys })
    const processIds = started.flatMap(({ process: { pid } }) => pid ?? [])
    return { major, endpoints, processIds, stop }
  } catch (error) {
    await stop()
    throw error
  }
}

function buildLocalConnectionSettings(port: number): ConnectionSettings {
  return { host: '127.0.0.1', port, user: OWNER, database: 'postgres', sslMode: 'disable' }
}

/** Creates the primary's data folder, copies it for the standbys, and returns each server's start options. */
async function prepareDataFolders(
  plan: ClusterPlan,
  directory: string,
): Promise<readonly ServerPlan[]> {
  const { programs, standbys } = plan
  const names = ['primary', ...Array.from({ length: standbys }, (_, i) => `standby${i + 1}`)]
  const ports = await findFreePorts(names.length)
  const [primaryPort = 0] = ports
  for (const name of names) mkdirSync(join(directory, name))
  chownToAccount(
    programs.account,
    names.map((name) => join(directory, name)),
  )
  const dataOf = (name: string) => join(directory, name, 'data')
  runInitdb(programs, dataOf('primary'))
  for (const name of names.slice(1))
    copyForStandby(programs.account, dataOf('primary'), dataOf(name))
  return names.map((name, i) => ({
    programs,
    data: dataOf(name),
    port: ports[i] ?? 0,
    around: directory,
    settings: {
      ...plan.settings,
      ...(i === 0 ? buildPrimarySettings(plan) : buildStandbySettings(name, primaryPort)),
    },
  }))
}

/** The primary keeps this much WAL, so that a paused standby never has to be rebuilt. */
const WAL_KEPT = '512MB'

function buildPrimarySettings({ standbys, replication }: ClusterPlan): ServerSettings {
  const common = { wal_keep_size: WAL_KEPT, max_wal_senders: standbys + 2 }
  if (replication === 'async' || standbys === 0) return common
  return {
    ...common,
    synchronous_standby_names: `${standbys} (*)`,
    synchronous_commit: 'remote_apply',
  }
}

function buildStandbySettings(name: string, primaryPort: number): ServerSettings {
  const primary = `host=127.0.0.1 port=${primaryPort} user=${OWNER} application_name=${name}`
  return {
    primary_conninfo: primary,
    hot_standby_feedback: 'on',
    wal_retrieve_retry_interval: '100ms',
  }
}
