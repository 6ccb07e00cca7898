import { isSuccess, type Outcome } from '../../core/outcome.js'
import { INTEGER_CELL, readShapedValue, ZERO_LSN_CELL } from '../result-shape.js'
import { ConnectFailure } from './connection/connect-failure.js'
import type { Pooler } from './overrides.js'
import { overridePooler } from './overrides.js'
import { MAY_BE_REJECTED, PgLink } from './pg-link.js'
import { type ConnectionSettings, formatAddress } from './settings/connection-settings.js'
import { withPgLink } from './shared-session.js'

/** A full pool keeps a client waiting. */
const LIMITS = {
  timeoutMs: 30_000,
  cancelGraceMs: 1000,
  expects: [...MAY_BE_REJECTED, 'timeout'],
} as const

/** Only PostgreSQL has pg_lsn. Other servers have a pg_backend_pid() that returns a constant. */
const POSTGRES_ID = "SELECT pg_backend_pid(), '0/0'::pg_lsn"
const DUCKDB_ID = 'SELECT current_connection_id()::VARCHAR'
/** Poolers put 32 random bits where a server puts its process id or a counter. */
const COUNTER_MAX = 0xffff
const ROUNDS = 4

/** Sends a statement, and repeats it after a passing failure. */
type Retry = (sql: string, send: () => Promise<Outcome>) => Promise<Outcome>

/** Detects a pooler and applies the configured mode. May close `link`. Throws ConnectFailure for statement mode. */
export async function resolvePooler(
  link: PgLink,
  settings: ConnectionSettings,
  retry: Retry = (_, send) => send(),
): Promise<Pooler | undefined> {
  const detected = await detectPooler(link, settings, retry)
  const mode = overridePooler(detected?.mode, settings.overrides, formatAddress(settings))
  if (!mode) return undefined
  if (detected) return { ...detected, mode }
  // The caller reconnects with the startup parameters for a pooler.
  await link.close()
  return {
    mode,
    isPostgres: (await withPgLink(PgLink.open(settings), readPostgresId)) !== undefined,
  }
}

async function readPostgresId(link: PgLink): Promise<string | undefined> {
  return readShapedValue(await link.query(POSTGRES_ID, LIMITS), INTEGER_CELL, ZERO_LSN_CELL)
}

async function readDuckDBId(link: PgLink): Promise<string | undefined> {
  return readShapedValue(await link.query(DUCKDB_ID, LIMITS), INTEGER_CELL)
}

/** Detects a pooler without changing session state. */
async function detectPooler(
  opened: PgLink,
  settings: ConnectionSettings,
  retry: Retry,
): Promise<Pooler | undefined> {
  let link = opened
  const { processId = 0 } = link
  if (processId >>> 0 <= COUNTER_MAX && !link.reported.has('in_hot_standby')) return undefined
  const answer = await retry(POSTGRES_ID, async () => {
    if (link.death !== undefined) link = await PgLink.open(settings)
    return link.query(POSTGRES_ID, LIMITS)
  })
  const backend = readShapedValue(answer, INTEGER_CELL, ZERO_LSN_CELL)
  const isDirect = backend === String(link.processId)
  if (!isDirect || link !== opened) await link.close()
  if (isDirect) return undefined
  const isPostgres = backend !== undefined
  // A DuckDB server that shares sessions by itself has a bug, which must stay a finding.
  if (!isPostgres && !(await isPgBouncer(settings))) return undefined
  const isDedicated = await withPgLink(PgLink.open(settings), (first) =>
    withPgLink(PgLink.open(settings), (second) =>
      hasDedicatedConnections([first, second], isPostgres ? readPostgresId : readDuckDBId),
    ),
  )
  if (isDedicated) return { mode: 'session', isPostgres }
  if ((await withPgLink(PgLink.open(settings), allowsTransactions)) === false)
    throw new ConnectFailure(
      `${formatAddress(settings)} is a connection pooler that rejects transactions.`,
      'Set its pool mode to session or transaction, or connect to the server directly.',
    )
  return { mode: 'transaction', isPostgres }
}

/** PgBouncer rejects an unknown startup parameter before authentication. */
async function isPgBouncer(settings: ConnectionSettings): Promise<boolean> {
  try {
    await (await PgLink.open({ ...settings, startup: { 'goldeneye.probe': 'pooler' } })).close()
    return false
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    return /unsupported startup parameter/i.test(error.message)
  }
}

/**
 * Whether each client provably has a dedicated server connection. Each queries twice in a row, to
 * expose round robin.
 */
async function hasDedicatedConnections(
  [first, second]: readonly [PgLink, PgLink],
  readId: (link: PgLink) => Promise<string | undefined>,
): Promise<boolean> {
  const ids = new Map<PgLink, string>()
  for (let round = 0; round < ROUNDS; round += 1)
    for (const link of [first, first, second, second]) {
      const id = await readId(link)
      if (id === undefined || id !== (ids.get(link) ?? id)) return false
      ids.set(link, id)
    }
  return ids.get(first) !== ids.get(second)
}

async function allowsTransactions(link: PgLink): Promise<boolean> {
  // A pooler in statement mode closes the connection.
  await link.query('BEGIN', { ...LIMITS, expects: ['anything'] })
  return isSuccess(await link.query('ROLLBACK', LIMITS))
}

/** A pooler tracks these startup parameters for each client, if the server reports their changes as PostgreSQL does. */
export function addPoolerStartup(
  settings: ConnectionSettings,
  pooler: Pooler | undefined,
): ConnectionSettings {
  if (pooler?.mode !== 'transaction' || !pooler.isPostgres) return settings
  const { applicationName = 'goldeneye' } = settings
  return {
    ...settings,
    startup: { application_name: applicationName, TimeZone: 'UTC', DateStyle: 'ISO' },
  }
}
