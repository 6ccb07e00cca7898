import { UsageError } from '../../core/errors.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import { quoteIdentifier } from '../../sql/identifiers.js'
import type { PgNode } from './pg-node.js'
import { pollUntil } from './poll.js'
import { withPgLink } from './shared-session.js'

/** How many extra connections to test per address. A load balancer may route each to a different server. */
const CONNECTIONS = 3

/** Throws UsageError if the connections to one address do not share their tables. */
export async function verifySharedTables(node: PgNode, name: string): Promise<void> {
  const schema = quoteIdentifier(name)
  if (!isSuccess(await node.query(`CREATE SCHEMA ${schema}`))) return
  try {
    if (!isSuccess(await node.query(`CREATE TABLE ${schema}.mark (a INTEGER)`))) return
    // Connect sequentially, because the endpoint may allow only a few connections.
    for (let i = 0; i < CONNECTIONS; i += 1)
      if ((await isOnNewConnection(node, `SELECT count(*) FROM ${schema}.mark`)) === false)
        throw buildUnsharedTablesError(node.address)
  } finally {
    await node.query(`DROP SCHEMA ${schema} CASCADE`)
  }
}

function isOnNewConnection(node: PgNode, countSql: string): Promise<boolean | undefined> {
  return withPgLink(node.connect(), (link) =>
    isTableVisible((sql) => link.query(sql, node.limits), countSql),
  )
}

/** Whether a table is visible, allowing for replica lag. Undefined if there is no response. */
async function isTableVisible(
  ask: (sql: string) => Promise<Outcome>,
  countSql: string,
): Promise<boolean | undefined> {
  const outcome = await pollUntil(
    () => ask(countSql),
    ({ kind }) => kind !== 'error',
  )
  return isSuccess(outcome) || (outcome.kind === 'error' ? false : undefined)
}

function buildUnsharedTablesError(address: string): UsageError {
  return new UsageError(
    `${address} routes to several servers, or gives each connection its own database: a table created on one connection is missing on another.`,
    'List each server by its own address (postgres://user@n1:5432,n2:5432/db), list the replicas behind a load balancer in "cluster.nodes", or configure the server to store its database in a file.',
  )
}
