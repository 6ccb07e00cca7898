import type { TargetFacts } from '../../core/target.js'
import type { Topology } from '../../core/topology.js'
import { NODE_ORACLE } from '../../core/verdict.js'
import { sumBy } from '../case-tables.js'
import type { Claim, EventOf } from '../events.js'
import { formatDuration, pluralize } from '../numbers.js'
import {
  findUndeliveredWrites,
  formatUndeliveredWrites,
  type UndeliveredWrites,
} from './undelivered-writes.js'

type FinishedCase = EventOf<'case-finished'>

export interface ClusterSummary extends Topology {
  readonly nodes: readonly {
    readonly node: string
    readonly writes: number
    readonly comparisons: number
  }[]
  /** The number of cases after which the nodes differed, including recorded and known ones. */
  readonly diverged: number
  /** How often the cases retried after a retryable error. Absent if they never did. */
  readonly retries?: number
  readonly undelivered?: UndeliveredWrites
  /** The hash of each node's final state, for every case in which the nodes were compared. */
  readonly states: readonly {
    readonly workload: string
    readonly index: number
    readonly hashes: Readonly<Record<string, string | undefined>>
  }[]
}

/** Undefined for a single server. */
export function summarizeCluster(
  subject: TargetFacts | undefined,
  finished: readonly FinishedCase[],
): ClusterSummary | undefined {
  if (!subject?.topology) return undefined
  const states = finished.filter(isCompared).map(({ workload, index, nodes = [] }) => ({
    workload,
    index,
    hashes: Object.fromEntries(nodes.map(({ node, stateHash }) => [node, stateHash])),
  }))
  const parts = finished.flatMap(({ nodes = [] }) => nodes)
  const nodes = subject.nodes.map((node) => ({
    node,
    writes: sumBy(parts, (part) => (part.node === node ? part.writes : 0)),
    comparisons: states.filter(({ hashes }) => hashes[node] !== undefined).length,
  }))
  const diverged = finished.filter((one) => findVerdict(one)?.verdict === 'mismatch').length
  const retries = sumBy(finished, (one) => one.retries ?? 0)
  const undelivered = findUndeliveredWrites(subject, finished)
  return {
    ...subject.topology,
    ...(retries > 0 && { retries }),
    nodes,
    diverged,
    states,
    ...(undelivered && { undelivered }),
  }
}

function findVerdict({ verdicts }: FinishedCase): FinishedCase['verdicts'][number] | undefined {
  return verdicts.find(({ oracle }) => oracle === NODE_ORACLE)
}

function isCompared(one: FinishedCase): boolean {
  return (findVerdict(one)?.verdict ?? 'inconclusive') !== 'inconclusive'
}

/** A run must not pass if it could never read one of the nodes. */
export function buildClusterClaims(finished: readonly FinishedCase[]): readonly Claim[] {
  const verdicts = finished.flatMap((one) => findVerdict(one) ?? [])
  if (verdicts.length === 0) return []
  return [
    {
      what: 'the nodes agree',
      unit: 'case',
      asked: verdicts.length,
      verified: finished.filter(isCompared).length,
      because: verdicts.findLast(({ because }) => because !== undefined)?.because,
      next: 'check that every node is up and lets this user read its tables and its catalog',
    },
  ]
}

/** The settings on one line, followed by one line for each node. */
export function formatCluster(
  cluster: ClusterSummary | undefined,
  subject: TargetFacts | undefined,
  { listsNodes = true, hasSuite = false } = {},
): readonly string[] {
  // The address of a DuckLake client lists the hosts of its catalog.
  if (subject?.profile === 'ducklake') return []
  if (!cluster)
    return subject?.nodes.length === 1 && subject.address.includes(',') ? [ONE_HOST_SELECTED] : []
  const isLocal = cluster.tables === 'local'
  const settings = `replicated${cluster.databases ? ' except for attached databases' : ''}, ${describeWriters(cluster)}, ${cluster.reads} reads, maximum lag ${formatDuration(cluster.maxLagMs)}`
  return [
    isLocal ? 'replication was not tested, because tables are declared node-local' : settings,
    ...(isLocal ? [] : describeAgreement(cluster, hasSuite)),
    ...(cluster.retries
      ? [`${pluralize(cluster.retries, 'retry', 'retries')} after retryable errors`]
      : []),
    ...(listsNodes ? cluster.nodes : []).map(
      ({ node, writes, comparisons }) =>
        `${node}: ${pluralize(writes, 'write')}${isLocal ? '' : `, ${pluralize(comparisons, 'comparison')}`}`,
    ),
  ]
}

/** With a suite, advice to declare less would hide a regression. */
function describeAgreement(
  { states, diverged, undelivered }: ClusterSummary,
  hasSuite: boolean,
): readonly string[] {
  if (states.length === 0)
    return ['replication was not tested, because the nodes were not compared after any case']
  if (diverged === 0) return []
  const shown = undelivered && hasSuite ? { from: undelivered.from } : undelivered
  return [
    `the nodes DIFFER after ${diverged} of ${pluralize(states.length, 'case')}`,
    ...(shown ? [formatUndeliveredWrites(shown)] : []),
  ]
}

const ONE_HOST_SELECTED =
  'replication was not tested, because target_session_attrs selects one host: remove it, or set "cluster.nodes"'

function describeWriters({ writes, hasEntry }: Topology): string {
  if (hasEntry) return 'writes through the entry URL'
  if (writes === 'leader') return 'writes through the leader'
  return `writes through ${writes === 'all' ? 'all nodes' : pluralize(writes.length, 'node')}`
}
