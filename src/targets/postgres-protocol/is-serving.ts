import { isSuccess } from '../../core/outcome.js'
import { PgLink } from './pg-link.js'
import type { PgNode } from './pg-node.js'
import { withPgLink } from './shared-session.js'

const TIMEOUT_MS = 5_000

/** Whether a node answers a query on a new connection. It changes nothing, so it is safe behind a pooler. */
export async function isServing({ settings, limits, isNarrow }: PgNode): Promise<boolean> {
  if (isNarrow) return false
  const outcome = await withPgLink(
    PgLink.open({ ...settings, connectTimeoutMs: TIMEOUT_MS }),
    (link) => link.query('SELECT 1', { ...limits, timeoutMs: TIMEOUT_MS }),
  )
  return isSuccess(outcome)
}
