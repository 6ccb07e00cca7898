import { isSuccess } from '../../../core/outcome.js'
import type { Profile } from '../../../core/profile.js'
import { needsBarrier, type Topology } from '../../../core/topology.js'
import type { PgNode } from '../pg-node.js'
import type { PgSessionHost } from '../pg-session.js'
import { ObjectBarrier } from './barrier/object-barrier.js'
import { ObjectReader } from './barrier/object-reader.js'
import { SessionBarrier } from './barrier/write-barrier.js'
import { NodeLag } from './cluster-lag.js'
import { CaseTransactions, SessionRetries } from './retry/session-retries.js'
import { WaitLimit } from './wait-limit.js'

/** The objects of a probe get no hooks, so the other nodes may never have them. */
const PROBE_LAG_MS_MAX = 1_000

/** Creates what each probe session on a cluster needs. */
export type ProbeSupport = () => Pick<PgSessionHost, 'barrier' | 'retries'>

interface ProbedCluster {
  readonly name: string
  readonly nodes: readonly PgNode[]
  readonly topology: Topology | undefined
  readonly profile: Profile
}

/** Keeps the capability probes from taking lag or an election for a missing feature. */
export async function createProbeSupport(
  node: PgNode,
  cluster: ProbedCluster,
): Promise<ProbeSupport> {
  const barrier = await createBarrier(node, cluster)
  const context = node.retries && {
    policy: node.retries,
    transactions: new CaseTransactions(),
    node,
  }
  return () => ({
    barrier: barrier && new SessionBarrier(barrier),
    retries: context && new SessionRetries(context),
  })
}

async function createBarrier(
  writer: PgNode,
  { name, nodes, topology, profile }: ProbedCluster,
): Promise<ObjectBarrier | undefined> {
  if (!topology || !needsBarrier(topology) || profile.sql === 'postgres') return undefined
  if (!isSuccess(await writer.query('SELECT 1 FROM duckdb_tables() LIMIT 0'))) return undefined
  return new ObjectBarrier({
    objects: new ObjectReader(name, { ...profile, capabilities: new Set(['duckdb-catalog']) }),
    writer,
    readers: topology.hasEntry ? nodes : [writer],
    nodes,
    limit: new WaitLimit(Math.min(topology.maxLagMs, PROBE_LAG_MS_MAX)),
    lag: new NodeLag(),
  })
}
