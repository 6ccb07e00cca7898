import { assert, UsageError } from '../../core/errors.js'
import type { UnexpectedFailure } from '../../core/expected-failure.js'
import type { Profile } from '../../core/profile.js'
import { hasDatabasePerConnection, type ResolvedServerFacts } from '../../core/server-facts.js'
import { statement } from '../../core/statement.js'
import { matchesError } from '../../core/topology.js'
import { FunctionCatalog } from '../containment/functions.js'
import { getSharedStatementReader } from '../containment/reader.js'
import type { ContainmentRules } from '../containment/rules.js'
import { OWN_PREFIX } from '../own-names.js'
import { generic } from '../profile/generic.js'
import { resolveProfile } from '../profile/named.js'
import { ProbeRetries } from '../profile/probe-retries.js'
import { readShapedValue, TEXT_CELL } from '../result-shape.js'
import {
  acceptsExtendedCommands,
  findCatalogsOn,
  verifyDatabases,
  verifyIsolation,
} from './check-endpoint.js'
import { dropLeftovers } from './cleanup/leftovers.js'
import { verifyDistinctNodes } from './cluster/distinct-nodes.js'
import { createProbeSupport } from './cluster/probe-support.js'
import { applyTopology, resolveTopology } from './cluster/resolve-topology.js'
import { RetryPolicy } from './cluster/retry/retry-policy.js'
import { type ClusterLayout, ClusterNodes, moveToAddress } from './cluster-nodes.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { CopyGuard } from './copy-guard.js'
import { type Catalog, narrowCatalogs } from './default-catalog.js'
import {
  type Deployment,
  findTraits,
  getStorageKind,
  needsCheckpoints,
  restrictProfile,
} from './deployment.js'
import { detectBaseProfile, isPostgres } from './detect-server.js'
import { detectEmbeddedDuckDB, type EmbeddedDuckDB } from './embedded-duckdb.js'
import { PgNode } from './pg-node.js'
import { CANCEL_GRACE_MS, PgTarget } from './pg-target.js'
import type { PgTargetOptions } from './pg-target-options.js'
import { dropCapabilities, probeNode } from './probe-node.js'
import type { ConnectionSettings } from './settings/connection-settings.js'
import { verifyTableSharing } from './shared-tables.js'

const CREATE_SCHEMA = statement('CREATE SCHEMA ${schema:own}')

/** Connects to every endpoint. Throws UsageError with a hint if one cannot be used. */
export async function openPgTarget(options: PgTargetOptions): Promise<PgTarget> {
  assert(options.endpoints.length > 0, 'a target needs an endpoint')
  const profile =
    typeof options.profile === 'string' ? resolveProfile(options.profile) : options.profile
  const { hosts, members } = createNodes(options, profile)
  const nodes = [...new Set([...hosts, ...(members ?? [])])]
  const isPerConnection = hasDatabasePerConnection(options.endpoints[0]?.overrides)
  if (isPerConnection && nodes.length > 1)
    throw new UsageError(
      'The target has several nodes, but each connection is declared to have its own database, so nothing could be replicated.',
      'Test one address at a time, or remove --server-database and "server.database".',
    )
  const probe = new ProbeRetries(options.onNote, options.endpoints[0]?.over)
  for (const node of nodes) node.probe = probe
  // An entry point may be one of the nodes, provided that there is another.
  for (const some of members?.length === 1 ? [nodes] : [hosts, members ?? []])
    await verifyDistinctNodes(some)
  const retries = nodes.length > 1 ? new RetryPolicy(options.cluster) : undefined
  for (const node of nodes) node.retries = retries
  const isOthers = options.check && !options.containment?.isOwnServer && !isPerConnection
  const isDisposable = (options.scratch ?? options.check?.unprotected) !== undefined
  for (const node of nodes) node.needsOwnSession = Boolean(isOthers) && !isDisposable
  try {
    const [first] = await Promise.all(nodes.map((node) => node.connected()))
    const isUnknown = options.profile === generic || options.profile === generic.name
    const detected = isUnknown ? await detectBaseProfile(nodes, profile) : profile
    const name = options.probeName ?? `${OWN_PREFIX}probe_${process.pid}`
    const { check, files, scratch } = options
    const containment = resolveContainmentRules(options)
    const isPooled = verifyPooler(hosts, { ...options, containment })
    const candidates = new Map<PgNode, readonly Catalog[]>()
    for (const node of nodes) candidates.set(node, await findCatalogsOn(node))
    if (check) await verifyDatabases(candidates, { ...check, scratch })
    const { base: planned, layout } = await resolveLayout({ hosts, members }, detected, {
      ...options,
      probeName: name,
      containment,
    })
    const cluster = new ClusterNodes(hosts, applyTopology(planned, layout.topology), layout)
    const leader = await cluster.leader()
    const ask = (sql: string) => leader.query(sql)
    const version = readShapedValue(await ask('SELECT version()'), TEXT_CELL) ?? 'unknown'
    const isProtected = check !== undefined && check.unprotected === undefined
    const verify = async () => verifyIsolation(leader, await cluster.listWriters(), name)
    const simpleError = isProtected ? await verify() : undefined
    const isExtended = options.commands
      ? options.commands === 'extended' && isProtected
      : simpleError !== undefined && (await acceptsExtendedCommands(leader, `${name}_extended`))
    const base: Profile = isExtended ? { ...planned, commands: 'extended' } : planned
    if (isExtended) {
      for (const node of nodes) await node.setUpAs(base)
      await dropLeftovers(leader, name, { profile: base, isRisky: false })
    }
    const noSchema = isExtended ? await verify() : simpleError
    if (check && !noSchema && !members && (isPerConnection || base.tables !== 'shared'))
      await verifyTableSharing(leader, `${name}_where`)
    const ofLeader = candidates.get(leader) ?? []
    const narrowed = await narrowCatalogs(ofLeader, `${name}_home`, ask)
    // Another node may keep its database in a file, although the leader does not.
    const isRuledOut = (one: Catalog) =>
      ofLeader.some((other) => other.name === one.name && !narrowed.includes(other))
    const catalogs = [...candidates.values()].flat().filter((one) => !isRuledOut(one))
    const deployment: Deployment = { catalogs, scratch, isPooled }
    const skipsCancel = options.skipsCancelProbe || deployment.isPooled
    const support =
      isUnknown &&
      (await createProbeSupport(leader, { name, nodes, topology: layout.topology, profile: base }))
    // PostgreSQL implements COPY, and the output of a server that goldeneye started is nobody's log.
    // A profile is only the user's word for that, so the server must confirm it.
    const isSafe =
      containment.isOwnServer ||
      detected !== profile ||
      (base.sql === 'postgres' && (await isPostgres(leader)))
    const copies = isSafe ? undefined : new CopyGuard(name, probe)
    const probed = support
      ? await probeNode(leader, { name, files, skipsCancel, support, retries: probe, copies }, base)
      : base
    const usable = isPerConnection ? dropCapabilities(probed, 'multi-session') : probed
    const found = restrictProfile(usable, deployment)
    for (const trait of findTraits(deployment, found)) containment.traits?.add(trait)
    const able = noSchema === undefined ? found : dropCapabilities(found, 'schemas')
    // An error does not prove that nothing was created: a server may fail only when it describes the result.
    const left = able.capabilities.has('schemas')
      ? undefined
      : await dropLeftovers(leader, name, { profile: able, isRisky: false })
    const isCreated = Boolean(left?.dropped.length)
    if (isCreated && noSchema)
      leader.settings.onUnexpected?.({ statements: [CREATE_SCHEMA], outcome: noSchema })
    const reader = await getSharedStatementReader()
    const { overrides } = leader.settings
    const duckdb = await detectEmbeddedDuckDB(ask, {
      versionText: version,
      profile: found,
      overrides,
    })
    await containment.functions?.learnFrom(ask, reader)
    const seen = {
      profile: {
        ...applyTopology(able, layout.topology),
        reported: first?.reported,
      },
      version,
      duckdb,
      server: containment.isOwnServer
        ? undefined
        : collectFacts(hosts, { deployment, duckdb, profile: found }),
      reader,
      noSchema,
      commandError: isExtended ? simpleError : undefined,
      containment,
    }
    const isInFile = !containment.isOwnServer && needsCheckpoints(deployment)
    return new PgTarget(
      {
        ...options,
        ...seen,
        probeName: name,
        layout: {
          ...layout,
          ...(noSchema && { probeName: undefined }),
          preferred: cluster.leaders.hadLeader ? leader : undefined,
        },
        isCreated,
        probe,
        copies: containment.isOff ? undefined : copies,
        isInFile,
        reported: first?.reported,
      },
      hosts,
    )
  } catch (error) {
    await Promise.all(nodes.map((node) => node.close()))
    throw error instanceof ConnectFailure ? error.asUsageError() : error
  }
}

interface Detection {
  readonly deployment: Deployment
  readonly duckdb: EmbeddedDuckDB | undefined
  readonly profile: Profile
}

function collectFacts(
  hosts: readonly PgNode[],
  { deployment, duckdb, profile }: Detection,
): ResolvedServerFacts {
  const pooler = hosts.find((host) => host.pooler)?.pooler?.mode ?? 'none'
  const facts = {
    duckdb: duckdb?.version,
    storage: getStorageKind(deployment),
    storageVersion: duckdb?.storage,
    pooler: deployment.isPooled ? 'transaction' : pooler,
    database: hosts[0]?.settings.overrides?.database,
  } as const
  const overrides = new Map(Object.entries(hosts[0]?.settings.overrides ?? {}))
  const configured = Object.entries(facts).flatMap(([name, value]) =>
    value !== undefined && value === overrides.get(name) ? name : [],
  )
  return { ...facts, dialect: profile.sql ?? 'duckdb', configured }
}

interface OpenedNodes extends Pick<ClusterLayout, 'members'> {
  readonly hosts: readonly PgNode[]
}

function createNodes(
  { endpoints, cluster, hooks, cancelGraceMs = CANCEL_GRACE_MS }: PgTargetOptions,
  profile: Profile,
): OpenedNodes {
  const declared = [...(cluster?.retryable ?? []), ...(cluster?.rejections ?? [])]
  const onUnexpected = (failure: UnexpectedFailure): void => {
    const { outcome } = failure
    if (outcome.kind !== 'error' || !declared.some((one) => matchesError(one, outcome)))
      endpoints[0]?.onUnexpected?.(failure)
  }
  const create = (endpoint: ConnectionSettings) =>
    new PgNode(
      { ...endpoint, afterConnect: hooks?.afterConnect, onUnexpected },
      profile,
      cancelGraceMs,
    )
  const hosts = endpoints.map(create)
  const members = cluster?.nodes?.map(
    (address) =>
      hosts.find((host) => host.address === address) ??
      create(moveToAddress(endpoints[0] as ConnectionSettings, address)),
  )
  return { hosts, members }
}

/** Resolves the topology, and gives the profile the leader query that fits it. */
async function resolveLayout(
  { hosts, members }: OpenedNodes,
  profile: Profile,
  { cluster: declared = {}, check, containment, probeName }: PgTargetOptions,
): Promise<{ readonly base: Profile; readonly layout: ClusterLayout }> {
  const isTested = check !== undefined && !containment?.isOwnServer
  const { topology, preferred } = await resolveTopology(hosts, {
    declared,
    profile,
    probeName: isTested ? probeName : undefined,
  })
  const hasOneWriter = !topology || topology.writes === 'leader'
  // Such a profile's query asks whether a node accepts writes, so several writers would all be leaders.
  const isQueryUseless = profile.followers === 'read-only' && !hasOneWriter
  const leaderQuery = declared.leaderQuery ?? (isQueryUseless ? undefined : profile.leaderQuery)
  // If every node serves every session correctly, it does not matter which one is the leader.
  const isSymmetric =
    topology?.tables === 'local' ||
    (topology?.writes === 'all' && topology.reads === 'linearizable')
  return {
    base: { ...profile, ...(topology && { leaderQuery }) },
    layout: { topology, preferred, members, probeName: isSymmetric ? undefined : probeName },
  }
}

/** Returns whether a host is a pooler in transaction mode. Throws UsageError if that would leak session state. */
function verifyPooler(nodes: readonly PgNode[], { containment, hooks }: PgTargetOptions): boolean {
  const pooled = nodes.find(({ isPooled }) => isPooled)
  if (pooled && containment?.isOff)
    throw new UsageError(
      `${pooled.address} is a connection pooler in transaction mode, where --unprotected would pass session state to other clients.`,
      'Connect to the server directly, or remove --unprotected.',
    )
  if (pooled && hooks?.afterConnect)
    throw new UsageError(
      `${pooled.address} is a connection pooler in transaction mode, where the hook afterConnect would affect other clients.`,
      'Connect to the server directly, or remove "hooks.afterConnect".',
    )
  return pooled !== undefined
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
