import { assert, UsageError } from '../../model/errors.js'
import type { ContainmentRules } from '../containment/containment.js'
import { FunctionCatalog } from '../containment/functions.js'
import { getSharedStatementReader } from '../containment/reader.js'
import { getFirstCell } from '../first-cell.js'
import { OWN_PREFIX } from '../own-names.js'
import { generic } from '../profile/generic.js'
import { resolveProfile } from '../profile/named.js'
import { type CheckedEndpoint, checkEndpoint, findCatalogsOn } from './check-endpoint.js'
import { dropLeftovers } from './cleanup/leftovers.js'
import { ClusterNodes } from './cluster-nodes.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { narrowCatalogs } from './default-catalog.js'
import { type Deployment, findTraits, needsCheckpoints, restrictProfile } from './deployment.js'
import { detectBaseProfile } from './detect-server.js'
import { detectEmbeddedDuckDB } from './embedded-duckdb.js'
import { PgNode } from './pg-node.js'
import { CANCEL_GRACE_MS, PgTarget, type PgTargetOptions } from './pg-target.js'
import { dropCapabilities, probeNode } from './probe-node.js'

/** Connects to every endpoint. Throws UsageError with a hint if one cannot be used. */
export async function openPgTarget(options: PgTargetOptions): Promise<PgTarget> {
  assert(options.endpoints.length > 0, 'a target needs an endpoint')
  const profile =
    typeof options.profile === 'string' ? resolveProfile(options.profile) : options.profile
  const nodes = options.endpoints.map(
    (endpoint) => new PgNode(endpoint, profile, options.cancelGraceMs ?? CANCEL_GRACE_MS),
  )
  try {
    const [first] = await Promise.all(nodes.map((node) => node.connected()))
    const isUnknown = options.profile === generic || options.profile === generic.name
    const base = isUnknown ? await detectBaseProfile(nodes, profile) : profile
    const leader = await new ClusterNodes(nodes, base).leader()
    const version = getFirstCell(await leader.query('SELECT version()')) ?? 'unknown'
    const name = options.probeName ?? `${OWN_PREFIX}probe_${process.pid}`
    const { check, files } = options
    const containment = resolveContainmentRules(options)
    const candidates = await findDeployment(nodes, leader, { ...options, containment })
    const known = { ...candidates, nodes, leader, name, tables: base.tables }
    const checked: CheckedEndpoint = check ? await checkEndpoint(check, known) : known
    const { tables, noSchema } = checked
    const ask = (sql: string) => leader.query(sql)
    const catalogs = await narrowCatalogs(candidates.catalogs, `${name}_home`, ask)
    const deployment = { ...candidates, catalogs }
    const skipsCancel = options.skipsCancelProbe || deployment.isPooled
    const probed = isUnknown ? await probeNode(leader, { name, files, skipsCancel }, base) : profile
    const found = restrictProfile(probed, deployment)
    for (const trait of findTraits(deployment, found)) containment.traits?.add(trait)
    const able = noSchema === undefined ? found : dropCapabilities(found, 'schemas')
    // An error does not prove that nothing was created: a server may fail only when it describes the result.
    const left = able.capabilities.has('schemas')
      ? undefined
      : await dropLeftovers(leader, name, { profile: able, isRisky: false })
    const isCreated = Boolean(left?.dropped.length)
    const reader = await getSharedStatementReader()
    const duckdb = await detectEmbeddedDuckDB(ask, { said: version, profile: found })
    await containment.functions?.learnFrom(ask, reader)
    const seen = { profile: { ...able, tables }, version, duckdb, reader, noSchema, containment }
    const isInFile = !containment.isOwnServer && needsCheckpoints(deployment)
    return new PgTarget(
      { ...options, ...seen, isCreated, isInFile, reported: first?.reported },
      nodes,
    )
  } catch (error) {
    await Promise.all(nodes.map((node) => node.close()))
    throw error instanceof ConnectFailure ? error.asUsageError() : error
  }
}

async function findDeployment(
  nodes: readonly PgNode[],
  leader: PgNode,
  { containment, scratch }: PgTargetOptions,
): Promise<Deployment> {
  const pooled = nodes.find(({ isPooled }) => isPooled)
  if (pooled && containment?.isOff)
    throw new UsageError(
      `${pooled.address} is a connection pooler in transaction mode, where --unprotected would pass session state to other clients.`,
      'Connect to the server directly, or remove --unprotected.',
    )
  return { catalogs: await findCatalogsOn(leader), scratch, isPooled: pooled !== undefined }
}

function resolveContainmentRules({ containment, files }: PgTargetOptions): ContainmentRules {
  if (containment) return containment
  return {
    isOwnServer: false,
    hasFiles: files !== undefined,
    functions: new FunctionCatalog(),
    traits: new Set(),
  }
}
