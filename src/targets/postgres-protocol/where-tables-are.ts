import { UsageError } from '../../model/errors.js'
import { isSuccess, type Outcome } from '../../model/outcome.js'
import type { Profile } from '../../model/profile.js'
import { quoteIdentifier } from '../../sql/identifiers.js'
import { askUntil } from './agreement.js'
import type { PgNode } from './pg-node.js'
import { onLink } from './shared-session.js'

/** How many further connections are made to one address: a proxy may give each to another one of several servers. */
const CONNECTIONS = 3

/** Finds out where a new table can be seen. Throws UsageError for an address of servers that do not share theirs. */
export async function whereTablesAre(
  nodes: readonly PgNode[],
  name: string,
  known: Profile['tables'],
): Promise<Profile['tables']> {
  if (known === 'shared') return known
  const schema = quoteIdentifier(name)
  const node = await firstThatTakes(`CREATE SCHEMA ${schema}`, nodes)
  if (!node) return known
  try {
    const made = await node.query(`CREATE TABLE ${schema}.mark (a INTEGER)`)
    if (!isSuccess(made)) return known
    const look = `SELECT count(*) FROM ${schema}.mark`
    // One after the other, because the endpoint may have room for few connections.
    for (let i = 0; i < CONNECTIONS; i += 1)
      if ((await isOnNewConnection(node, look)) === false) throw severalServers(node.address)
    const others = nodes.filter((other) => other !== node)
    if (known !== undefined || others.length === 0) return known
    const shown = await Promise.all(others.map((other) => isShown((sql) => other.query(sql), look)))
    return shown.includes(false) ? 'local' : shown.includes(undefined) ? undefined : 'shared'
  } finally {
    await node.query(`DROP SCHEMA ${schema} CASCADE`)
  }
}

/** The first node that accepts the statement; a follower may refuse it. */
async function firstThatTakes(sql: string, nodes: readonly PgNode[]): Promise<PgNode | undefined> {
  for (const node of nodes) if (isSuccess(await node.query(sql))) return node
  return undefined
}

function isOnNewConnection(node: PgNode, look: string): Promise<boolean | undefined> {
  return onLink(node.connect(), (link) => isShown((sql) => link.query(sql, node.limits), look))
}

/** Whether a table is there, or appears within the time that a replica may lag; undefined where no answer comes. */
async function isShown(
  ask: (sql: string) => Promise<Outcome>,
  look: string,
): Promise<boolean | undefined> {
  const outcome = await askUntil(
    () => ask(look),
    ({ kind }) => kind !== 'error',
  )
  return isSuccess(outcome) || (outcome.kind === 'error' ? false : undefined)
}

function severalServers(address: string): UsageError {
  return new UsageError(
    `${address} leads to several servers, or gives each connection a database of its own: a table that was made on one connection is missing on another.`,
    'Name each server by an address of its own (postgres://user@n1:5432,n2:5432/db), or let the server keep its database in a file.',
  )
}
