import { UsageError } from '../../core/errors.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import { hasDatabasePerConnection } from '../../core/server-facts.js'
import { quoteIdentifier } from '../../sql/identifiers.js'
import type { PgNode } from './pg-node.js'
import { pollUntil } from './poll.js'
import { withPgLink } from './shared-session.js'

/** How many extra connections to test per address. A load balancer may route each to a different server. */
const CONNECTIONS = 3

export const DECLARE_PER_CONNECTION =
  'If each connection has its own database, set "server": {"database": "per-connection"} for the target in the config file, or add --server-database per-connection.'

export const LIST_SERVERS =
  'If the address is a load balancer, list each server in the URL (postgres://user@n1:5432,n2:5432/db), or the replicas in "cluster.nodes".'

/** Throws UsageError unless the connections to one address share their tables as the user declared. */
export async function verifyTableSharing(node: PgNode, name: string): Promise<void> {
  const isPerConnection = hasDatabasePerConnection(node.settings.overrides)
  if (!(await findConnection(node, name, { seesTable: isPerConnection }))) return
  throw isPerConnection
    ? new UsageError(
        `${node.address} is declared to give each connection its own database, but a table created on one connection is visible on another.`,
        'Remove --server-database and "server.database". If connections must not share tables, this is a bug in the server.',
      )
    : new UsageError(
        describeUnsharedTables(node.address),
        `${DECLARE_PER_CONNECTION} ${LIST_SERVERS}`,
      )
}

export function describeUnsharedTables(address: string): string {
  return `${address} routes to several servers, or gives each connection its own database: a table created on one connection is missing on another.`
}

/** Creates a table in the temporary schema `name`. Returns whether some new connection sees or misses it, as requested. */
export async function findConnection(
  node: PgNode,
  name: string,
  { seesTable }: { readonly seesTable: boolean },
): Promise<boolean> {
  const schema = quoteIdentifier(name)
  if (!isSuccess(await node.query(`CREATE SCHEMA ${schema}`))) return false
  try {
    if (!isSuccess(await node.query(`CREATE TABLE ${schema}.mark (a INTEGER)`))) return false
    // Connect sequentially, because the endpoint may allow only a few connections.
    for (let i = 0; i < CONNECTIONS; i += 1) {
      const outcome = await withPgLink(node.connect(), (link) => {
        const read = (): Promise<Outcome> =>
          link.query(`SELECT count(*) FROM ${schema}.mark`, node.limits)
        // A table that is expected may be missing only because a replica lags.
        return seesTable ? read() : pollUntil(read, ({ kind }) => kind !== 'error')
      })
      if (seesTable ? isSuccess(outcome) : outcome?.kind === 'error') return true
    }
    return false
  } finally {
    await node.query(`DROP SCHEMA ${schema} CASCADE`)
  }
}
