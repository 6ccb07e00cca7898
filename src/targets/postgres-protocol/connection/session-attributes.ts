import type { Outcome } from '../../../core/outcome.js'
import {
  type ConnectionSettings,
  formatAddress,
  type SessionAttributes,
} from '../settings/connection-settings.js'
import { ConnectFailure } from './connect-failure.js'

/** A connection on which a server can be asked for its role. */
interface QueryableConnection {
  query(sql: string, limits: typeof LIMITS): Promise<Outcome>
  close(): Promise<void>
}

const LIMITS = {
  timeoutMs: 10_000,
  cancelGraceMs: 1000,
  expects: ['rejection', 'unavailable'],
} as const

/**
 * The query for each attribute and its expected result. A server that rejects the query is assumed
 * to accept writes.
 */
const ROLE_QUERIES = {
  'read-write': { sql: 'SHOW transaction_read_only', answer: 'off', isUsual: true },
  'read-only': { sql: 'SHOW transaction_read_only', answer: 'on', isUsual: false },
  primary: { sql: 'SELECT pg_is_in_recovery()', answer: 'f', isUsual: true },
  standby: { sql: 'SELECT pg_is_in_recovery()', answer: 't', isUsual: false },
} as const

/** Connects to the first server that has the wanted target_session_attrs. Throws ConnectFailure. */
export async function openMatchingHost<T extends QueryableConnection>(
  settings: ConnectionSettings,
  open: (candidate: ConnectionSettings) => Promise<T>,
): Promise<T> {
  const { sessionAttributes: wanted, others = [], ...first } = settings
  if (wanted === undefined) return open(settings)
  const candidates = [first, ...others.map(({ sessionAttributes: _, ...candidate }) => candidate)]
  if (wanted !== 'prefer-standby') return openFirstMatch(wanted, candidates, open)
  try {
    return await openFirstMatch('standby', candidates, open)
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    return openFirstMatch('any', candidates, open)
  }
}

async function openFirstMatch<T extends QueryableConnection>(
  wanted: Exclude<SessionAttributes, 'prefer-standby'>,
  candidates: readonly ConnectionSettings[],
  open: (candidate: ConnectionSettings) => Promise<T>,
): Promise<T> {
  const failures: ConnectFailure[] = []
  for (const candidate of candidates) {
    try {
      const connection = await open(candidate)
      if (wanted === 'any' || (await isWanted(connection, wanted))) return connection
      await connection.close()
      failures.push(buildWrongRoleFailure(wanted, candidate))
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
      failures.push(error)
    }
  }
  const [only, ...more] = failures as [ConnectFailure, ...ConnectFailure[]]
  if (more.length === 0) throw only
  const reasons = failures.map(({ message }) => message).join(' ')
  // Keep a transient obstacle, so that the caller waits for a server that may still be starting.
  const obstacle = failures.find((failure) => failure.obstacle)?.obstacle
  throw new ConnectFailure(reasons, only.hint, obstacle)
}

async function isWanted(
  connection: QueryableConnection,
  wanted: keyof typeof ROLE_QUERIES,
): Promise<boolean> {
  const { sql, answer, isUsual } = ROLE_QUERIES[wanted]
  const outcome = await connection.query(sql, LIMITS)
  return outcome.kind === 'rows' ? outcome.rows[0]?.[0] === answer : isUsual
}

function buildWrongRoleFailure(
  wanted: SessionAttributes,
  candidate: ConnectionSettings,
): ConnectFailure {
  return new ConnectFailure(
    `${formatAddress(candidate)} does not match target_session_attrs=${wanted}.`,
    'Add a matching server to the hosts in the URL, or remove target_session_attrs.',
  )
}
