import { firstLine } from '../../../core/clip.js'
import { UsageError } from '../../../core/errors.js'
import { isSuccess } from '../../../core/outcome.js'
import type { Profile } from '../../../core/profile.js'
import { type ClusterSettings, DEFAULT_MAX_LAG_MS, type Topology } from '../../../core/topology.js'
import { isTrueResult } from '../detect-server.js'
import { describeFailureReason, type PgNode } from '../pg-node.js'
import { probeWrite, seesOwnWrites } from './write-probe.js'

export interface ResolvedTopology {
  /** Undefined for a single server. */
  readonly topology: Topology | undefined
  /** The host that was found to be best suited for goldeneye's own writes. */
  readonly preferred?: PgNode
}

interface TopologySources {
  readonly declared: ClusterSettings
  readonly profile: Profile
  /** The name for the schemas that test each host. Undefined if the profile is trusted without a test. */
  readonly probeName: string | undefined
}

/**
 * Takes each setting from the config file, or else from the profile. A guarantee is never inferred
 * from the cluster's behavior, because a broken cluster would then pass. Throws UsageError if a
 * declared writer rejects writes.
 */
export async function resolveTopology(
  hosts: readonly PgNode[],
  { declared, profile, probeName }: TopologySources,
): Promise<ResolvedTopology> {
  if (
    new Set([...hosts.map(({ address }) => address), ...(declared.nodes ?? [])]).size === 1 &&
    (declared.nodes || (hosts.length === 1 && describesReplicas(declared)))
  )
    throw new UsageError(
      'The config file or the recorded suite declares a replicated cluster, but the target has only one address.',
      'List every node in the URL, or the nodes behind a load balancer in "cluster.nodes".',
    )
  if (hosts.length === 1 && !declared.nodes) return { topology: undefined }
  if (probeName !== undefined) await verifyLeaderQuery(hosts, declared)
  const topology: Topology = {
    tables: resolveTables(declared, profile),
    writes: declared.writes ?? (profile.followers === 'read-only' ? 'leader' : 'all'),
    reads: declared.reads ?? (profile.reads === 'linearizable' ? 'linearizable' : 'eventual'),
    maxLagMs: declared.maxLagMs ?? DEFAULT_MAX_LAG_MS,
    ...(declared.databases && { databases: declared.databases }),
    ...(declared.order && { order: declared.order }),
    ...(declared.nodes && { hasEntry: true }),
  }
  verifyAddresses(hosts, topology)
  if (hosts.length === 1) return { topology: { ...topology, writes: 'leader' } }
  if (probeName === undefined || topology.tables === 'local' || declared.writes === 'leader')
    return { topology }
  const candidates = selectWriters(hosts, declared.writes ?? 'all')
  const accepting = await listAccepting(candidates, probeName, declared.writes !== undefined)
  // The user may lack the privilege to create schemas, which is reported later.
  if (accepting.length === 0) return { topology }
  const some = accepting.length === 1 ? 'leader' : accepting.map(({ address }) => address)
  const writes = declared.writes ?? (accepting.length === hosts.length ? 'all' : some)
  const mayLag = topology.reads === 'eventual' && accepting.length > 1
  const preferred = mayLag ? await findCurrentNode(accepting, probeName) : accepting[0]
  return { topology: { ...topology, writes }, preferred }
}

function describesReplicas({ tables, order, retryable, retryForMs }: ClusterSettings): boolean {
  return tables === 'replicated' || (order ?? retryable ?? retryForMs) !== undefined
}

export function resolveTables(
  { tables, nodes }: ClusterSettings,
  profile: Profile,
): Topology['tables'] {
  return tables ?? (profile.tables === 'local' && !nodes ? 'local' : 'replicated')
}

export function addReplicas(profile: Profile): Profile {
  return { ...profile, capabilities: new Set([...profile.capabilities, 'replicas']) }
}

/** The hosts that may accept writes. With `leader`, that is any of them. */
export function selectWriters(
  hosts: readonly PgNode[],
  writes: Topology['writes'],
): readonly PgNode[] {
  return typeof writes === 'string'
    ? hosts
    : hosts.filter(({ address }) => writes.includes(address))
}

/** Gives the oracles the guarantees of the topology. */
export function applyTopology(profile: Profile, topology: Topology | undefined): Profile {
  if (!topology) return profile
  const { tables, writes, reads } = topology
  const isReplicated = tables === 'replicated' && profile.capabilities.has('schemas')
  return {
    ...(isReplicated ? addReplicas(profile) : profile),
    tables: tables === 'local' ? 'local' : 'shared',
    reads: reads === 'linearizable' ? reads : 'local',
    followers: writes === 'all' ? undefined : 'read-only',
  }
}

async function verifyLeaderQuery(
  hosts: readonly PgNode[],
  { leaderQuery, nodes }: ClusterSettings,
): Promise<void> {
  if (leaderQuery === undefined || nodes) return
  const answers = await Promise.all(hosts.map((host) => host.query(leaderQuery)))
  if (answers.some(isTrueResult)) return
  const error = answers.find((answer) => answer.kind === 'error')
  throw new UsageError(
    `"cluster.leaderQuery" is true on no node${error ? `: ${firstLine(error.message)}` : '.'}`,
    'Fix the query, or wait until the cluster has a leader.',
  )
}

function verifyAddresses(hosts: readonly PgNode[], { writes }: Topology): void {
  const addresses = hosts.map(({ address }) => address)
  const unknown =
    typeof writes === 'string' ? undefined : writes.find((one) => !addresses.includes(one))
  if (unknown !== undefined)
    throw new UsageError(
      `"cluster.writes" lists ${unknown}, which is not a host of the URL.`,
      `Choose from ${addresses.join(', ')}.`,
    )
}

async function listAccepting(
  hosts: readonly PgNode[],
  name: string,
  isDeclared: boolean,
): Promise<readonly PgNode[]> {
  const accepting: PgNode[] = []
  let rejection: string | undefined
  for (const host of hosts) {
    const outcome = await probeWrite(host, name, { isRetried: true })
    if (isSuccess(outcome)) accepting.push(host)
    else
      rejection ??= `${host.address} rejects them: ${describeFailureReason(outcome).split('\n')[0]}`
  }
  if (isDeclared && rejection !== undefined)
    throw new UsageError(
      `The config file or the recorded suite says which nodes accept writes, but ${rejection}`,
      'Fix the node, or change "cluster.writes" of the target. A recorded suite then needs check --update.',
    )
  return accepting
}

/** The capability probes read what they have just written, so they should run on a node that does not lag. */
async function findCurrentNode(
  hosts: readonly PgNode[],
  name: string,
): Promise<PgNode | undefined> {
  for (const host of hosts) if (await seesOwnWrites(host, name)) return host
  return hosts[0]
}
