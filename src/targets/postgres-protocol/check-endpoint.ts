import { type Failure, isSuccess } from '../../core/outcome.js'
import { quoteIdentifier } from '../../sql/identifiers.js'
import {
  verifySchemaIsolation,
  verifyTablePlacement,
  verifyUnprotectedDatabase,
} from './cleanup/schema-isolation.js'
import { type Catalog, findDefaultCatalogs, verifyCatalogs } from './default-catalog.js'
import { overrideStorage } from './overrides.js'
import type { PgNode } from './pg-node.js'
import { withPgLink } from './shared-session.js'

export interface EndpointCheck {
  /** The database named with `--unprotected`, in which statements may change anything. */
  readonly unprotected: string | undefined
}

/**
 * Throws UsageError if dropping a case's schema would not undo the case on some node, unless the
 * user named the database. It writes nothing.
 */
export async function verifyDatabases(
  catalogs: ReadonlyMap<PgNode, readonly Catalog[]>,
  { unprotected, scratch }: EndpointCheck & { readonly scratch: string | undefined },
): Promise<void> {
  for (const [node, candidates] of catalogs) {
    const { address } = node
    await verifyUnprotectedDatabase(unprotected, { address, query: (sql) => node.query(sql) })
    if (unprotected === undefined) verifyCatalogs(address, candidates, scratch)
  }
}

/**
 * Throws UsageError if a table that is created through one of these nodes ends up outside its schema.
 * Returns the leader's error if no schema can be created, such as a missing privilege or a full disk.
 */
export async function verifyIsolation(
  leader: PgNode,
  writers: readonly PgNode[],
  name: string,
): Promise<Failure | undefined> {
  const noSchema = await verifySchemaIsolation(`${name}_place`, leader.address, (sql) =>
    leader.query(sql),
  )
  if (noSchema) return noSchema
  for (const [at, node] of writers.entries())
    if (node !== leader)
      await verifyTablePlacement(`${name}_place${at}`, node.address, (sql) => node.query(sql))
  return undefined
}

export async function findCatalogsOn(node: PgNode): Promise<readonly Catalog[]> {
  const { database, overrides } = node.settings
  const detected = await findDefaultCatalogs((sql) => node.query(sql), database)
  return detected.map((catalog) => overrideStorage(catalog, overrides, node.address))
}

/** Whether a server that fails CREATE SCHEMA as a simple query accepts it in the extended protocol. */
export async function acceptsExtendedCommands(node: PgNode, schema: string): Promise<boolean> {
  const name = quoteIdentifier(schema)
  const accepts = await withPgLink(node.connect(), async (link) => {
    link.sendsExtendedCommands = true
    return (
      isSuccess(await link.query(`CREATE SCHEMA ${name}`, node.limits)) &&
      isSuccess(await link.query(`DROP SCHEMA ${name}`, node.limits))
    )
  })
  return accepts === true
}
