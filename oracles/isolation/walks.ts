import { type Dependencies, MISSES } from './dependencies.js'
import { Graph } from './graph.js'

/** A path of dependency indices. Each dependency leads from a transaction to one that must come after it. */
export type DependencyPath = readonly number[]

/** When each transaction began and ended, by index. An unknown end is Infinity. */
export interface Times {
  readonly began: readonly number[]
  readonly ended: readonly number[]
}

interface Rules {
  /** A bit mask of the dependency kinds to follow. */
  readonly kinds: number
  readonly isSerializable: boolean
}

/**
 * Paths that no transaction order can explain: a cycle, or a path to a transaction that ended
 * before the first one began.
 */
export interface ImpossiblePaths {
  /** The shortest cycle of each strongly connected component, shortest first. */
  readonly cycles: readonly DependencyPath[]
  /** Searched only if there is no cycle. */
  readonly toPast?: DependencyPath | undefined
}

/**
 * Searches the dependency graph for impossible paths. Under snapshot isolation, two transactions
 * may each miss the other's write, so a path proves an anomaly only if it has no two consecutive rw
 * dependencies (Fekete et al., Making Snapshot Isolation Serializable). Each transaction therefore
 * has two vertices: one entered by rw dependencies, and one by all others.
 */
export function findImpossiblePaths(
  all: Dependencies,
  times: Times,
  rules: Rules,
): ImpossiblePaths {
  // A dependency has at most two arcs. Preallocate, because growing the arrays would dominate the run time.
  const most = 2 * all.kinds.length
  const [starts, ends] = [new Int32Array(most), new Int32Array(most)]
  const because = new Int32Array(most)
  let count = 0
  const add = (start: number, end: number, dependency: number) => {
    starts[count] = start
    ends[count] = end
    because[count] = dependency
    count += 1
  }
  for (let dependency = 0; dependency < all.kinds.length; dependency += 1) {
    const kind = all.kinds[dependency] ?? 0
    if ((kind & rules.kinds) === 0) continue
    const start = 2 * (all.from[dependency] ?? 0)
    const end = 2 * (all.to[dependency] ?? 0)
    if (kind === MISSES && !rules.isSerializable) add(start, end + 1, dependency)
    else add(start, end, dependency)
    if (kind !== MISSES && !rules.isSerializable) add(start + 1, end, dependency)
  }
  const graph = new Graph(2 * times.began.length, starts.subarray(0, count), ends)
  const { of, order, count: components } = graph.components()
  const dependenciesOf = (way: DependencyPath) => way.map((arc) => because[arc] ?? 0)
  if (components < graph.size) return { cycles: findShortestCycles(graph, of).map(dependenciesOf) }
  const toPast = findPathToPast(graph, order, times)
  return { cycles: [], toPast: toPast && dependenciesOf(toPast) }
}

function findShortestCycles(graph: Graph, components: Int32Array): readonly DependencyPath[] {
  const sizes = new Map<number, number>()
  for (const one of components) sizes.set(one, (sizes.get(one) ?? 0) + 1)
  const shortest = new Map<number, { readonly vertex: number; readonly way: DependencyPath }>()
  for (const [vertex, component] of components.entries()) {
    if (sizes.get(component) === 1) continue
    const most = shortest.get(component)?.way.length ?? Infinity
    const isUsed = (one: number) => components[one] === component
    const way = graph.way(vertex, (one) => one === vertex, { most, isUsed })
    if (way) shortest.set(component, { vertex, way })
  }
  return [...shortest.values()]
    .sort((a, b) => a.way.length - b.way.length || a.vertex - b.vertex)
    .map(({ way }) => way)
}

/**
 * A transaction that ended before another began must precede it. There is no need to search for
 * cycles with several such real-time edges: transactions are time intervals, so one of those edges
 * would form a cycle by itself.
 */
function findPathToPast(
  graph: Graph,
  order: Int32Array,
  { began, ended }: Times,
): DependencyPath | undefined {
  const endOf = (vertex: number) => ended[vertex >> 1] ?? Infinity
  const least = graph.leastAhead(
    order,
    Float64Array.from({ length: graph.size }, (_, one) => endOf(one)),
  )
  for (const [by, beganAt] of began.entries())
    if ((least[2 * by] ?? Infinity) < beganAt)
      return graph.way(2 * by, (one) => endOf(one) < beganAt)
  return undefined
}
