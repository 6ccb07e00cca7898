import { nextScope } from '../../config/surroundings.js'
import { UsageError } from '../../core/errors.js'
import { findCatalogsOn } from '../../targets/postgres-protocol/check-endpoint.js'
import { ConnectFailure } from '../../targets/postgres-protocol/connection/connect-failure.js'
import { verifyCatalogs } from '../../targets/postgres-protocol/default-catalog.js'
import { PgNode } from '../../targets/postgres-protocol/pg-node.js'
import { CANCEL_GRACE_MS } from '../../targets/postgres-protocol/pg-target.js'
import type { ConnectionSettings } from '../../targets/postgres-protocol/settings/connection-settings.js'
import { findConnection } from '../../targets/postgres-protocol/shared-tables.js'
import { generic } from '../../targets/profile/generic.js'

/**
 * Whether a table that one connection creates is missing on another. It writes nothing to a database that
 * a run would refuse, and leaves such problems for the run to explain.
 */
export async function hasUnsharedTables(endpoint: ConnectionSettings): Promise<boolean> {
  const node = new PgNode(endpoint, generic, CANCEL_GRACE_MS)
  try {
    await node.connected()
    verifyCatalogs(node.address, await findCatalogsOn(node))
    return await findConnection(node, nextScope().schema, { seesTable: false })
  } catch (error) {
    if (error instanceof UsageError || error instanceof ConnectFailure) return false
    throw error
  } finally {
    await node.close()
  }
}
