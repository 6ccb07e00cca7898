import { setTimeout as pause } from 'node:timers/promises'
import { isSuccess } from '../../core/outcome.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { pingEndpoint } from './connection/ping.js'
import { PgLink } from './pg-link.js'
import { listOwnLinks, type PgNode } from './pg-node.js'
import { type ConnectionSettings, formatAddress } from './settings/connection-settings.js'
import { withPgLink } from './shared-session.js'

const TIMEOUT_MS = 5_000
const PING_TIMEOUT_MS = 2_000
const LIMITS = { timeoutMs: TIMEOUT_MS, cancelGraceMs: 0, expects: ['anything'] } as const

/** `listening`: the server speaks the protocol, but served no query. It may be starting, full or stuck. */
export type Liveness = 'serving' | 'listening' | 'down'

/** Logs in as a session does, and sends a query. It changes nothing, so it is safe behind a pooler. */
export async function checkLiveness(endpoint: ConnectionSettings): Promise<Liveness> {
  const { connectTimeoutMs = TIMEOUT_MS } = endpoint
  // The run's deadline closes connections, which says nothing about the server.
  const settings = { ...endpoint, over: undefined, connectTimeoutMs }
  try {
    const link = await PgLink.open(settings)
    const isServed = await answers(link).finally(() => link.close())
    return isServed || (await answersIdleSession(settings)) ? 'serving' : 'listening'
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    if (error.obstacle === 'absent') return 'down'
    if (await answersIdleSession(settings)) return 'serving'
    if (error.sqlstate !== undefined) return 'listening'
    return (await pingEndpoint(settings, PING_TIMEOUT_MS)) === 'there' ? 'listening' : 'down'
  }
}

async function answers(link: PgLink): Promise<boolean> {
  return isSuccess(await link.query('SELECT 1', LIMITS))
}

/** A server at its connection limit still serves the clients that it has. */
async function answersIdleSession(settings: ConnectionSettings): Promise<boolean> {
  const link = listOwnLinks(formatAddress(settings)).at(-1)
  if (!link) return false
  return Promise.race([answers(link), pause(TIMEOUT_MS, false, { ref: false })])
}

/** Whether a node answers a query on a new connection. It changes nothing, so it is safe behind a pooler. */
export async function isServing({ settings, limits, isNarrow }: PgNode): Promise<boolean> {
  if (isNarrow) return false
  const outcome = await withPgLink(
    PgLink.open({ ...settings, connectTimeoutMs: TIMEOUT_MS }),
    (link) => link.query('SELECT 1', { ...limits, timeoutMs: TIMEOUT_MS, expects: LIMITS.expects }),
  )
  return isSuccess(outcome)
}
