import type { Failure } from '../../model/outcome.js'
import type { Profile } from '../../model/profile.js'
import { verifySchemaIsolation, verifyUnprotectedDatabase } from './cleanup/schema-isolation.js'
import { type Catalog, findDefaultCatalogs, verifyCatalogs } from './default-catalog.js'
import type { PgNode } from './pg-node.js'
import { detectTableVisibility } from './table-visibility.js'

export interface EndpointCheck {
  /** The database named with `--unprotected`, in which statements may change anything. */
  readonly unprotected: string | undefined
}

interface CheckedNodes {
  readonly nodes: readonly PgNode[]
  /** The node that accepts writes. */
  readonly leader: PgNode
  /** The name prefix of the temporary objects that the check creates and drops. */
  readonly name: string
  readonly tables: Profile['tables']
  /** The candidates for the leader's default catalog. */
  readonly catalogs: readonly Catalog[]
  readonly scratch: string | undefined
}

export interface CheckedEndpoint {
  readonly tables: Profile['tables']
  /** The endpoint's error if a case schema cannot be created, such as a missing privilege or a full disk. */
  readonly noSchema?: Failure
}

/**
 * Throws UsageError if a case could affect objects other than its own, unless the user named the
 * database.
 */
export async function checkEndpoint(
  { unprotected }: EndpointCheck,
  { nodes, leader, name, tables, catalogs, scratch }: CheckedNodes,
): Promise<CheckedEndpoint> {
  const { address } = leader
  const query = (sql: string) => leader.query(sql)
  await verifyUnprotectedDatabase(unprotected, { address, query })
  if (unprotected === undefined) {
    for (const node of nodes)
      verifyCatalogs(node.address, node === leader ? catalogs : await findCatalogsOn(node), scratch)
    const noSchema = await verifySchemaIsolation(`${name}_place`, address, query)
    if (noSchema !== undefined) return { tables, noSchema }
  }
  const leaderFirst = [leader, ...nodes.filter((node) => node !== leader)]
  return { tables: await detectTableVisibility(leaderFirst, `${name}_where`, tables) }
}

export function findCatalogsOn(node: PgNode): Promise<readonly Catalog[]> {
  return findDefaultCatalogs((sql) => node.query(sql), node.settings.database)
}
