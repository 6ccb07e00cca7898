import { randomBytes } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { getFirstCell } from '../../../targets/first-cell.js'
import { buildScopeName } from '../../../targets/own-names.js'
import { ConnectFailure } from '../../../targets/postgres-protocol/connection/connect-failure.js'
import { PgLink } from '../../../targets/postgres-protocol/pg-link.js'
import {
  type ConnectionSettings,
  formatAddress,
  formatLogin,
} from '../../../targets/postgres-protocol/settings/connection-settings.js'

export type Proof =
  { readonly kind: 'distinct' | 'same' } | { readonly kind: 'unproven'; readonly because: string }

export interface ProofOptions {
  /** Only reads are sent to the candidate, so it may be a replica of production. */
  readonly isReadOnly: boolean
  readonly nowMs: () => number
}

const LIMITS = { timeoutMs: 10_000, cancelGraceMs: 1_000, expects: ['anything'] } as const
/** The time that another node of the same cluster gets to show the marker. */
const REPLICATION_MS = 1_000
/** None of these values depends on the address, a pooler's alias or session settings. */
const IDENTITY = `SELECT system_identifier || '/' || current_database(), floor(extract(epoch FROM pg_postmaster_start_time()) * 1000), pg_is_in_recovery() FROM pg_control_system()`

/** Checks that a write to the candidate cannot reach the production database. Different addresses or names prove nothing. */
export async function proveDistinct(
  production: ConnectionSettings,
  candidate: ConnectionSettings,
  options: ProofOptions,
): Promise<Proof> {
  if (describeDatabase(production) === describeDatabase(candidate)) return { kind: 'same' }
  let left: PgLink | undefined
  let right: PgLink | undefined
  try {
    left = await PgLink.open(production)
    right = await PgLink.open(candidate)
    return (
      (await compareIdentities(left, right, options)) ?? (await checkMarker(left, right, options))
    )
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    const because = `goldeneye cannot log in at ${left ? '--subject' : '--to'}: ${error.message}`
    return { kind: 'unproven', because }
  } finally {
    await Promise.all([left?.close(), right?.close()])
  }
}

export function describeDatabase(settings: ConnectionSettings): string {
  return `${formatAddress(settings)}/${formatLogin(settings).database}`
}

/** Returns undefined unless both servers are PostgreSQL. */
async function compareIdentities(
  production: PgLink,
  candidate: PgLink,
  { isReadOnly }: ProofOptions,
): Promise<Proof | undefined> {
  const [left, right] = await Promise.all([production, candidate].map(readIdentity))
  if (!left || !right) return undefined
  if (left.database !== right.database) return { kind: 'distinct' }
  // A primary and its standby can start in the same millisecond.
  if (left.started === right.started && left.isStandby === right.isStandby) return { kind: 'same' }
  // A physical copy keeps the system identifier, and is independent only once it has been promoted.
  if (right.isStandby ? isReadOnly : !left.isStandby) return { kind: 'distinct' }
  return { kind: 'unproven', because: 'one of the servers may be a standby of the other' }
}

async function readIdentity(link: PgLink) {
  // Servers built on DuckDB imitate these functions, and may share their storage.
  if (await isDuckDB(link)) return undefined
  const outcome = await link.query(IDENTITY, LIMITS)
  const [database, started, recovery] = (outcome.kind === 'rows' && outcome.rows[0]) || []
  return database && started ? { database, started, isStandby: recovery !== 'f' } : undefined
}

async function isDuckDB(link: PgLink): Promise<boolean> {
  return (await link.query('SELECT library_version FROM pragma_version()', LIMITS)).kind === 'rows'
}

/** Creates an empty schema on the candidate, checks that production doesn't see it, and drops it. */
async function checkMarker(
  production: PgLink,
  candidate: PgLink,
  { isReadOnly, nowMs }: ProofOptions,
): Promise<Proof> {
  // A replica may reject the marker or share it, and DuckDB has no stored functions through which a read could write.
  if (isReadOnly && (await isDuckDB(candidate))) return { kind: 'distinct' }
  const marker = buildScopeName({ madeMs: nowMs(), run: randomBytes(3).toString('hex'), count: 0 })
  const countOn = async (link: PgLink) => {
    // PostgreSQL's information_schema hides the schemas of other users.
    const source = (await isDuckDB(link))
      ? 'information_schema.schemata WHERE schema_name'
      : 'pg_catalog.pg_namespace WHERE nspname'
    return Number(
      getFirstCell(await link.query(`SELECT count(*) FROM ${source} = '${marker}'`, LIMITS)),
    )
  }
  try {
    await candidate.query(`CREATE SCHEMA ${marker}`, LIMITS)
    if (!((await countOn(candidate)) > 0))
      return { kind: 'unproven', because: 'goldeneye cannot create a marker schema at --subject' }
    await pause(REPLICATION_MS)
    const count = await countOn(production)
    if (Number.isNaN(count))
      return { kind: 'unproven', because: 'goldeneye cannot list the schemas at --to' }
    return { kind: count === 0 ? 'distinct' : 'same' }
  } finally {
    await candidate.query(`DROP SCHEMA IF EXISTS ${marker}`, LIMITS)
  }
}
