import type { Failure } from '../../model/outcome.js'
import type { Profile } from '../../model/profile.js'
import { verifyNamed, verifyOwnPlace } from './cleanup/own-place.js'
import { type Catalog, findDefaultCatalogs, verifyCatalogs } from './default-catalog.js'
import type { PgNode } from './pg-node.js'
import { whereTablesAre } from './where-tables-are.js'

export interface EndpointCheck {
  /** The database in which every statement may change everything; undefined where the user named none. */
  readonly unprotected: string | undefined
}

interface CheckedNodes {
  readonly nodes: readonly PgNode[]
  /** The node that takes writes. */
  readonly leader: PgNode
  /** What the check creates has a name that begins with this, and is dropped again. */
  readonly name: string
  readonly tables: Profile['tables']
  /** The candidates for the leader's default catalog. */
  readonly catalogs: readonly Catalog[]
  readonly scratch: string | undefined
}

export interface CheckedEndpoint {
  readonly tables: Profile['tables']
  /** The endpoint's error where a case can have no schema, such as a missing privilege or a full disk. */
  readonly noSchema?: Failure
}

/** Throws UsageError where a case would reach more than its own objects, in a database that the user did not name. */
export async function checkEndpoint(
  { unprotected }: EndpointCheck,
  { nodes, leader, name, tables, catalogs, scratch }: CheckedNodes,
): Promise<CheckedEndpoint> {
  const { address } = leader
  const query = (sql: string) => leader.query(sql)
  await verifyNamed(unprotected, { address, query })
  if (unprotected === undefined) {
    for (const node of nodes)
      verifyCatalogs(node.address, node === leader ? catalogs : await findCatalogsOn(node), scratch)
    const noSchema = await verifyOwnPlace(`${name}_place`, address, query)
    if (noSchema !== undefined) return { tables, noSchema }
  }
  const leaderFirst = [leader, ...nodes.filter((node) => node !== leader)]
  return { tables: await whereTablesAre(leaderFirst, `${name}_where`, tables) }
}

export function findCatalogsOn(node: PgNode): Promise<readonly Catalog[]> {
  return findDefaultCatalogs((sql) => node.query(sql), node.settings.database)
}
