import type { TargetFacts } from '../../core/target.js'
import type { EventOf } from '../events.js'

type CaseNodes = Pick<EventOf<'case-finished'>, 'nodes' | 'faultSteps'>

/** The nodes through which cases wrote, although nothing of those cases ever reached another node. */
export interface UndeliveredWrites {
  readonly from: readonly string[]
  /** The setting that would explain it, as advice. It is absent if no setting fits. */
  readonly advice?: string
}

const LOCAL_TABLES = 'if tables are node-local, set "cluster": {"tables": "local"}'

/**
 * Returns undefined if there is no such node. Node-local tables turn off replication testing, so they
 * are proposed only if every node was tried and no write arrived anywhere.
 */
export function findUndeliveredWrites(
  { topology, nodes }: TargetFacts,
  finished: readonly CaseNodes[],
): UndeliveredWrites | undefined {
  if (topology?.tables !== 'replicated' || topology.hasEntry) return undefined
  const [tried, delivering] = [new Set<string>(), new Set<string>()]
  for (const { nodes: parts = [], faultSteps } of finished) {
    const writers = parts.filter(({ writes }) => writes > 0)
    const [writer] = writers
    const others = parts.filter((one) => one !== writer && one.hasObjects !== undefined)
    if (writers.length !== 1 || !writer?.hasObjects || others.length === 0) continue
    if (others.some(({ hasObjects }) => hasObjects)) delivering.add(writer.node)
    else if (!faultSteps) tried.add(writer.node)
  }
  const from = nodes.filter((node) => tried.has(node) && !delivering.has(node))
  if (from.length === 0) return undefined
  if (from.length === nodes.length) return { from, advice: LOCAL_TABLES }
  const { writes } = topology
  const writable = writes === 'all' ? nodes : writes === 'leader' ? [] : writes
  const rest = writable.filter((node) => !from.includes(node))
  const setting = `"cluster": {"writes": ${JSON.stringify(rest)}}`
  return rest.length > 0
    ? { from, advice: `if clients must not write there, set ${setting}` }
    : { from }
}

/** Example: `no write through n2:5432 reached another node; if clients must not write there, set ...`. */
export function formatUndeliveredWrites({ from, advice }: UndeliveredWrites): string {
  return `no write through ${from.join(' or ')} reached another node${advice ? `; ${advice}` : ''}`
}
