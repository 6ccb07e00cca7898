import { isSuccess, type Outcome } from '../../../core/outcome.js'
import type { Profile } from '../../../core/profile.js'
import { quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import { getFirstCell } from '../../first-cell.js'
import { isInScope, OWN_PREFIX } from '../../own-names.js'
import { buildInScopeSql } from '../../state/portable-catalog.js'
import { describeFailureReason, type PgNode } from '../pg-node.js'
import { dropTablesOf } from './drop-tables.js'

/**
 * Builds a query for the objects named `prefix` or `prefix_*`. Each row has the command that
 * removes the object, and its name.
 */
function buildLeftoversQuery(profile: Profile, prefix: string): string {
  const isOurs = (column: string) => buildInScopeSql(column, prefix)
  if (!profile.capabilities.has('duckdb-catalog'))
    return `SELECT 'DROP SCHEMA', schema_name FROM information_schema.schemata WHERE ${isOurs('schema_name')}`
  return `SELECT 'DETACH', database_name FROM duckdb_databases() WHERE ${isOurs('database_name')}
UNION ALL
SELECT 'DROP SCHEMA', schema_name FROM duckdb_schemas()
WHERE ${isOurs('schema_name')} AND NOT ${isOurs('database_name')}`
}

/** Checks each name again, because a server with a filtering bug would also list the user's schemas. */
export async function findLeftovers(
  node: QueryableNode,
  profile: Profile,
  prefix: string,
): Promise<Outcome> {
  const found = await node.query(buildLeftoversQuery(profile, prefix))
  if (found.kind !== 'rows') return found
  return { ...found, rows: found.rows.filter(([, name]) => isInScope(name ?? '', prefix)) }
}

/** A node, or any other server that can run goldeneye's internal statements. */
export type QueryableNode = Pick<PgNode, 'query'>

/** The result of dropping the schemas and databases with a given prefix. */
export interface Removal {
  readonly dropped: readonly string[]
  /** What could not be dropped, with the reason. */
  readonly kept: readonly string[]
}

export interface RemovalOptions {
  readonly profile: Profile
  /** Whether the schemas may contain altered tables in a DuckDB file (drop-tables.ts). */
  readonly isRisky: boolean
  /** Set if nothing but the schema named `prefix` can exist, which saves the search. */
  readonly isOnlySchema?: boolean
}

export async function dropLeftovers(
  node: QueryableNode,
  prefix: string,
  { profile, isRisky, isOnlySchema }: RemovalOptions,
): Promise<Removal> {
  const query = (sql: string) => node.query(sql)
  const found = isOnlySchema
    ? { kind: 'rows' as const, rows: [['DROP SCHEMA', prefix]] }
    : await findLeftovers(node, profile, prefix)
  if (found.kind !== 'rows')
    return { dropped: [], kept: [`${prefix}: ${describeFailureReason(found)}`] }
  const tried: { readonly name: string; readonly refusal: string | undefined }[] = []
  if (found.rows.some(([verb]) => verb === 'DETACH')) await leaveOwnDatabase(node)
  for (const [verb, name = ''] of found.rows as readonly string[][]) {
    const quoted = quoteIdentifier(name)
    const blocked = isRisky && verb === 'DROP SCHEMA' ? await dropTablesOf(name, query) : undefined
    const refusal =
      verb === 'DETACH'
        ? await tryDetach(node, quoted)
        : (blocked ?? (await tryExecute(node, `DROP SCHEMA ${quoted} CASCADE`)))
    tried.push({ name, refusal })
  }
  // A DROP may have succeeded even if its response was lost, or if a retry of it failed.
  const refused = tried.filter(({ refusal }) => refusal !== undefined)
  const left = refused.length > 0 ? await findLeftovers(node, profile, prefix) : undefined
  const kept = refused.filter(
    ({ name }) => left?.kind !== 'rows' || left.rows.some(([, one]) => one === name),
  )
  const dropped = tried.filter((one) => !kept.includes(one)).map(({ name }) => name)
  return { dropped, kept: kept.map(({ name, refusal }) => `${name}: ${refusal}`) }
}

/**
 * Switches away from a goldeneye database, because the current database cannot be detached. A
 * killed run may have left a shared session in one.
 */
async function leaveOwnDatabase(node: QueryableNode): Promise<void> {
  const current = getFirstCell(await node.query('SELECT current_database()'))
  if (!current?.startsWith(OWN_PREFIX)) return
  const others = await node.query(
    `SELECT database_name FROM duckdb_databases()
WHERE NOT internal AND NOT starts_with(database_name, ${quoteString(OWN_PREFIX)}) ORDER BY database_oid`,
  )
  const name = getFirstCell(others)
  if (name) await node.query(`USE ${quoteIdentifier(name)}`)
}

/** Returns the reason if the database could not be detached. */
export async function detachDatabase(
  node: QueryableNode,
  quoted: string,
): Promise<string | undefined> {
  await leaveOwnDatabase(node)
  return tryDetach(node, quoted)
}

async function tryDetach(node: QueryableNode, quoted: string): Promise<string | undefined> {
  const refusal = await tryExecute(node, `DETACH ${quoted}`)
  // A server with its own parser may accept only one of the two spellings.
  if (refusal === undefined) return undefined
  return (await tryExecute(node, `DETACH DATABASE ${quoted}`)) === undefined ? undefined : refusal
}

export async function tryExecute(node: QueryableNode, sql: string): Promise<string | undefined> {
  const outcome = await node.query(sql)
  return isSuccess(outcome) ? undefined : describeFailureReason(outcome)
}
