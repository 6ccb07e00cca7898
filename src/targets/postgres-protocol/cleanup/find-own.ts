import type { Outcome, Row } from '../../../core/outcome.js'
import type { ClusterSettings } from '../../../core/topology.js'
import { quoteIdentifier } from '../../../sql/identifiers.js'
import { OWN_PREFIX } from '../../own-names.js'
import { generic } from '../../profile/generic.js'
import { Checkpointer } from '../checkpoints.js'
import { selectWriters } from '../cluster/resolve-topology.js'
import { moveToAddress } from '../cluster-nodes.js'
import { ConnectFailure } from '../connection/connect-failure.js'
import { findDefaultCatalogs } from '../default-catalog.js'
import { needsCheckpoints } from '../deployment.js'
import { runLeftoverHooks } from '../hooks/leftover-hooks.js'
import { hasObjectHooks } from '../hooks/object-hooks.js'
import type { SqlHooks } from '../hooks/sql-hooks.js'
import { describeFailureReason, PgNode } from '../pg-node.js'
import { pollUntil } from '../poll.js'
import type { ConnectionSettings } from '../settings/connection-settings.js'
import { dropTablesOf } from './drop-tables.js'
import { detachDatabase, type QueryableNode, tryExecute } from './leftovers.js'

/** A schema or an attached database whose name has goldeneye's prefix. */
export interface LeftoverObject {
  readonly kind: 'schema' | 'database'
  readonly name: string
  /** The schema's database, if it differs from the one that the client is connected to. */
  readonly inDatabase?: string
}

/**
 * Alternative queries that list schemas. Few endpoints support all of them, so the first that
 * succeeds is used.
 */
const SCHEMAS = [
  'SELECT database_name, schema_name FROM duckdb_schemas()',
  'SELECT catalog_name, schema_name FROM information_schema.schemata',
  'SELECT current_database(), nspname FROM pg_catalog.pg_namespace',
]
const DATABASES = 'SELECT database_name FROM duckdb_databases()'
const CANCEL_GRACE_MS = 2000

type ClosableNode = QueryableNode & Pick<PgNode, 'close'>

interface ClusterCleanup {
  /** The nodes that are searched, but never written to. */
  readonly members: readonly PgNode[]
  /** Runs the user's hooks, and returns the reason if they fail. */
  readonly beforeDrop?: (found: LeftoverObject) => Promise<string | undefined>
}

/**
 * Finds and drops goldeneye's objects on an endpoint, and creates nothing there. Owns connections,
 * so call `close`.
 */
export class OwnNamesOnEndpoint {
  /** Filled by close(): the checkpoints that failed. */
  readonly warnings: string[] = []
  private hasDropped = false

  constructor(
    private readonly nodes: readonly ClosableNode[],
    private readonly cluster: ClusterCleanup = { members: [] },
  ) {}

  /** Throws UsageError if no host is reachable. */
  static async open(
    endpoints: readonly ConnectionSettings[],
    { hooks, cluster = {} }: { readonly hooks?: SqlHooks; readonly cluster?: ClusterSettings } = {},
  ): Promise<OwnNamesOnEndpoint> {
    const create = (endpoint: ConnectionSettings) =>
      new PgNode({ ...endpoint, afterConnect: hooks?.afterConnect }, generic, CANCEL_GRACE_MS)
    const nodes = endpoints.map(create)
    const tried = await Promise.allSettled(nodes.map((node) => node.connected()))
    const reached = nodes.filter((_, index) => tried[index]?.status === 'fulfilled')
    await Promise.all(nodes.map((node) => reached.includes(node) || node.close()))
    const [first] = reached
    const writers = selectWriters(reached, cluster.writes ?? 'all')
    if (first)
      return new OwnNamesOnEndpoint(writers, {
        members: [
          ...reached.filter((node) => !writers.includes(node)),
          ...(cluster.nodes ?? []).map((address) => create(moveToAddress(first.settings, address))),
        ],
        beforeDrop: hasObjectHooks(hooks)
          ? ({ name }) => runLeftoverHooks(name, writers, hooks)
          : undefined,
      })
    const reason: unknown = tried.find((one) => one.status === 'rejected')?.reason
    throw reason instanceof ConnectFailure ? reason.asUsageError() : reason
  }

  /** Searches all nodes. Throws if nothing was found and at least one node could not be searched. */
  async find(): Promise<readonly LeftoverObject[]> {
    const tried = await Promise.allSettled(
      [...this.nodes, ...this.cluster.members].map((node) => findLeftoversOn(node)),
    )
    const found = tried.flatMap((one) => (one.status === 'fulfilled' ? one.value : []))
    const failure = tried.find((one) => one.status === 'rejected')
    if (failure && found.length === 0) throw failure.reason
    return [...new Map(found.map((one) => [buildLeftoverKey(one), one])).values()]
  }

  /** Returns the reason if the object could not be dropped. */
  async drop(found: LeftoverObject): Promise<string | undefined> {
    const hookFailure = await this.cluster.beforeDrop?.(found)
    if (hookFailure !== undefined) this.warnings.push(`warning: ${hookFailure}`)
    this.hasDropped = true
    const refused: { readonly node: QueryableNode; readonly reason: string }[] = []
    for (const node of this.nodes) {
      const reason = await dropOn(node, found)
      if (reason !== undefined) refused.push({ node, reason })
    }
    for (const member of this.cluster.members)
      if (await isStillOn(member, found))
        return `it still exists on ${member.address}, which goldeneye only reads: pass that node's URL as --subject`
    if (refused.length === this.nodes.length) return refused[0]?.reason
    // If nodes share their data, the first DROP removes the object everywhere and the others fail.
    for (const { node, reason } of refused) if (await isStillOn(node, found)) return reason
    return undefined
  }

  /** Flushes what a killed run left in the write-ahead log to the database file. */
  private async checkpoint(): Promise<void> {
    for (const node of this.nodes) {
      const query = (sql: string) => node.query(sql)
      if (!needsCheckpoints({ catalogs: await findDefaultCatalogs(query) })) continue
      const checkpointer = new Checkpointer(query)
      await checkpointer.attempt()
      const warning = await checkpointer.finish('the server')
      if (warning !== undefined) this.warnings.push(warning)
    }
  }

  async close(): Promise<void> {
    if (this.hasDropped) await this.checkpoint()
    await Promise.all([...this.nodes, ...this.cluster.members].map((node) => node.close()))
  }
}

/** Lists databases first, and omits their schemas, which disappear with the database. */
async function findLeftoversOn(node: QueryableNode): Promise<readonly LeftoverObject[]> {
  const databases = getOutcomeRows(await node.query(DATABASES)) ?? []
  const current = getOutcomeRows(await node.query('SELECT current_database()'))?.[0]?.[0]
  const attached = databases.flatMap(([name]) => (isOurs(name) ? [name] : []))
  const schemas = (await listSchemas(node)).flatMap(
    ([database, name]): readonly LeftoverObject[] => {
      if (!isOurs(name) || attached.includes(database ?? '')) return []
      const inDatabase = database === current ? undefined : (database ?? undefined)
      return [{ kind: 'schema', name, inDatabase }]
    },
  )
  return [...attached.map((name): LeftoverObject => ({ kind: 'database', name })), ...schemas]
}

async function listSchemas(node: QueryableNode): Promise<readonly Row[]> {
  let refusal = ''
  for (const question of SCHEMAS) {
    const answer = await node.query(question)
    const rows = getOutcomeRows(answer)
    if (rows) return rows
    refusal = describeFailureReason(answer)
  }
  throw new Error(refusal)
}

async function dropOn(
  node: QueryableNode,
  { kind, name, inDatabase }: LeftoverObject,
): Promise<string | undefined> {
  const quoted = quoteIdentifier(name)
  if (kind === 'database') return detachDatabase(node, quoted)
  // A killed run may have altered the tables.
  const query = (sql: string) => node.query(sql)
  return (await dropTablesOf(name, query)) ?? dropSchema(node, quoted, inDatabase)
}

async function dropSchema(
  node: QueryableNode,
  quoted: string,
  inDatabase: string | undefined,
): Promise<string | undefined> {
  const dropUnqualified = () => tryExecute(node, `DROP SCHEMA ${quoted} CASCADE`)
  if (inDatabase === undefined) return dropUnqualified()
  const quotedDatabase = quoteIdentifier(inDatabase)
  const refusal = await tryExecute(node, `DROP SCHEMA ${quotedDatabase}.${quoted} CASCADE`)
  // Some endpoints have a single database, which their catalog lists under a different name.
  return refusal === undefined || (await dropUnqualified()) === undefined ? undefined : refusal
}

/** Polls, because a replica may still list a dropped object for a while. */
async function isStillOn(node: QueryableNode, gone: LeftoverObject): Promise<boolean> {
  const isThere = async () =>
    (await findLeftoversOn(node).catch(() => [])).some(
      (one) => buildLeftoverKey(one) === buildLeftoverKey(gone),
    )
  return pollUntil(isThere, (isStill) => !isStill)
}

function buildLeftoverKey({ kind, name, inDatabase }: LeftoverObject): string {
  return JSON.stringify([kind, name, inDatabase])
}

function getOutcomeRows(outcome: Outcome): readonly Row[] | undefined {
  return outcome.kind === 'rows' ? outcome.rows : undefined
}

function isOurs(name: string | null | undefined): name is string {
  return name?.startsWith(OWN_PREFIX) === true
}
