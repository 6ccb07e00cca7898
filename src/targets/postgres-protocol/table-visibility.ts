import { UsageError } from '../../model/errors.js'
import { isSuccess, type Outcome } from '../../model/outcome.js'
import type { Profile } from '../../model/profile.js'
import { quoteIdentifier } from '../../sql/identifiers.js'
import { pollUntil } from './agreement.js'
import type { PgNode } from './pg-node.js'
import { withPgLink } from './shared-session.js'

/** How many extra connections to test per address. A load balancer may route each to a different server. */
const CONNECTIONS = 3

/**
 * Detects whether a new table is visible on all nodes. Throws UsageError if connections to one
 * address do not share tables.
 */
export async function detectTableVisibility(
  nodes: readonly PgNode[],
  name: string,
  known: Profile['tables'],
): Promise<Profile['tables']> {
  if (known === 'shared') return known
  const schema = quoteIdentifier(name)
  const node = await runOnFirstAccepting(`CREATE SCHEMA ${schema}`, nodes)
  if (!node) return known
  try {
    const made = await node.query(`CREATE TABLE ${schema}.mark (a INTEGER)`)
    if (!isSuccess(made)) return known
    const countSql = `SELECT count(*) FROM ${schema}.mark`
    // Connect sequentially, because the endpoint may allow only a few connections.
    for (let i = 0; i < CONNECTIONS; i += 1)
      if ((await isOnNewConnection(node, countSql)) === false)
        throw buildUnsharedTablesError(node.address)
    const others = nodes.filter((other) => other !== node)
    if (known !== undefined || others.length === 0) return known
    const shown = await Promise.all(
      others.map((other) => isTableVisible((sql) => other.query(sql), countSql)),
    )
    return shown.includes(false) ? 'local' : shown.includes(undefined) ? undefined : 'shared'
  } finally {
    await node.query(`DROP SCHEMA ${schema} CASCADE`)
  }
}

/** Runs the statement on the first node that accepts it. A follower may reject it. */
async function runOnFirstAccepting(
  sql: string,
  nodes: readonly PgNode[],
): Promise<PgNode | undefined> {
  for (const node of nodes) if (isSuccess(await node.query(sql))) return node
  return undefined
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
    'List each server by its own address (postgres://user@n1:5432,n2:5432/db), or configure the server to store its database in a file.',
  )
}
