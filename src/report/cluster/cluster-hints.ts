import { STALE } from '../../core/diagnosis.js'
import { isInAttachedDatabase } from '../../core/replicas.js'
import type { TargetFacts } from '../../core/target.js'
import type { FindingSummary } from '../findings.js'

const ROUTING_ERROR = /\bleader|\bquorum|wrong node|read-only (?:transaction|replica|node)/i
const MISSING_TABLE = /\b(?:table|relation|schema)\b.{0,1000} does not exist/i
const STALE_KINDS = ['row-count', 'value', 'state', 'nodes']

type Symptoms = Pick<FindingSummary, 'id' | 'mismatch' | 'diagnosis' | 'status' | 'missesLastWrite'>

/**
 * Names the settings that declare lag or routing, if findings on a user's server look like that.
 * They remain findings. `all` holds the findings of the whole run.
 */
export function listClusterHints(
  findings: readonly Symptoms[],
  subject: TargetFacts | undefined,
  all = findings,
): readonly string[] {
  if (!subject?.server) return []
  const [lag, routing] = [findings.find(looksLikeLag), findings.find(looksLikeRouting)]
  // One URL may hide a cluster. It is more likely a single server with bugs, unless lag would explain most findings.
  const isReplicated = subject.topology
    ? subject.topology.tables !== 'local'
    : all.filter(looksLikeLag).length * 2 >= all.length
  return [
    ...(lag && isReplicated ? [`${lag.id} may be replication lag: ${adviseOnLag(subject)}`] : []),
    ...(routing ? [`${routing.id} may be a routing error: ${adviseOnRouting(subject)}`] : []),
  ]
}

/** Names the setting for attached databases, which a correct design may keep on one node. Not for a suite, whose nodes had them all. */
export function listLocalityHints(findings: readonly Symptoms[]): readonly string[] {
  const database = findings.find(
    ({ mismatch }) =>
      mismatch.code === 'nodes-diverge' && isInAttachedDatabase(mismatch.facts?.name ?? ''),
  )
  return database
    ? [
        `${database.id}: if attached databases are node-local, set "cluster": {"databases": "local"}`,
      ]
    : []
}

function looksLikeLag({ mismatch, diagnosis, status, missesLastWrite }: Symptoms): boolean {
  if (missesLastWrite || mismatch.mismatch === 'stale-read' || diagnosis === STALE.node) return true
  if (mismatch.code === 'unexpected-error')
    return !diagnosis && MISSING_TABLE.test(mismatch.subject)
  return status === 'flaky' && STALE_KINDS.includes(mismatch.mismatch)
}

function looksLikeRouting({ mismatch }: Symptoms): boolean {
  return mismatch.code === 'unexpected-error' && ROUTING_ERROR.test(mismatch.subject)
}

const LIST_NODES = 'if the URL is a load balancer, list the nodes behind it in "cluster.nodes"'

function adviseOnLag({ topology }: TargetFacts): string {
  if (!topology) return LIST_NODES
  if (topology.reads !== 'eventual')
    return 'if reads may be stale, set "cluster.reads" to "eventual"'
  return topology.order === 'total'
    ? 'if tables replicate independently, set "cluster.order" to "per-table"'
    : 'if nodes may be further behind, raise "cluster.maxLag"'
}

function adviseOnRouting({ topology }: TargetFacts): string {
  return topology
    ? 'if clients should retry it, see "cluster.retryable" and "cluster.retryFor"; if only some nodes accept writes, set "cluster.writes"'
    : `list all nodes in the URL, or ${LIST_NODES}`
}
