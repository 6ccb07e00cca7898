/** A directed graph stored in typed arrays. Arcs are numbered in the order in which they were given. */
export class Graph {
  /** A vertex's outgoing arcs occupy `arcs` from `first[vertex]` up to `first[vertex + 1]`. */
  private readonly first: Int32Array
  private readonly arcs: Int32Array
  private readonly reached: Int32Array
  private readonly cameBy: Int32Array
  private searches = 0

  constructor(
    readonly size: number,
    private readonly starts: Int32Array,
    private readonly ends: Int32Array,
  ) {
    const count = new Int32Array(size + 1)
    for (const start of starts) count[start + 1] = readInBounds(count, start + 1) + 1
    for (let vertex = 0; vertex < size; vertex += 1)
      count[vertex + 1] = readInBounds(count, vertex + 1) + readInBounds(count, vertex)
    this.first = count.slice()
    this.arcs = new Int32Array(starts.length)
    for (let arc = 0; arc < starts.length; arc += 1) {
      const start = readInBounds(starts, arc)
      this.arcs[readInBounds(count, start)] = arc
      count[start] = readInBounds(count, start) + 1
    }
    this.reached = new Int32Array(size)
    this.cameBy = new Int32Array(size)
  }

  /**
   * Finds the strongly connected components with an iterative version of Tarjan's algorithm. `of`
   * gives each vertex's component. In `order`, each component comes after all components that it
   * can reach.
   */
  components(): { readonly of: Int32Array; readonly order: Int32Array; readonly count: number } {
    const { size, first, arcs, ends } = this
    const [of, order] = [new Int32Array(size), new Int32Array(size)]
    const [found, low] = [new Int32Array(size), new Int32Array(size)]
    const [open, path] = [new Int32Array(size), new Int32Array(size)]
    const next = first.slice()
    let [count, done, seen, opened, depth] = [0, 0, 0, 0, 0]
    for (let root = 0; root < size; root += 1) {
      if (readInBounds(found, root) > 0) continue
      path[0] = root
      depth = 1
      while (depth > 0) {
        const vertex = readInBounds(path, depth - 1)
        if (readInBounds(found, vertex) === 0) {
          seen += 1
          found[vertex] = seen
          low[vertex] = seen
          open[opened] = vertex
          opened += 1
        }
        const arc = readInBounds(next, vertex)
        if (arc < readInBounds(first, vertex + 1)) {
          next[vertex] = arc + 1
          const end = ends[readInBounds(arcs, arc)] ?? 0
          if (readInBounds(found, end) === 0) {
            path[depth] = end
            depth += 1
          } else if (readInBounds(of, end) === 0)
            low[vertex] = Math.min(readInBounds(low, vertex), readInBounds(found, end))
          continue
        }
        depth -= 1
        if (depth > 0) {
          const before = readInBounds(path, depth - 1)
          low[before] = Math.min(readInBounds(low, before), readInBounds(low, vertex))
        }
        if (readInBounds(low, vertex) < readInBounds(found, vertex)) continue
        count += 1
        for (let last = -1; last !== vertex;) {
          opened -= 1
          last = readInBounds(open, opened)
          of[last] = count
          order[done] = last
          done += 1
        }
      }
    }
    return { of, order, count }
  }

  /**
   * Returns the arcs of the shortest path from a vertex to any that `isEnd` accepts, if it has
   * fewer than `most` arcs.
   */
  way(
    from: number,
    isEnd: (vertex: number) => boolean,
    { most = Infinity, isUsed = () => true }: PathLimits = {},
  ): readonly number[] | undefined {
    this.searches += 1
    let frontier = [from]
    for (let length = 1; length < most && frontier.length > 0; length += 1) {
      const further: number[] = []
      for (const place of frontier) {
        for (
          let each = readInBounds(this.first, place);
          each < readInBounds(this.first, place + 1);
          each += 1
        ) {
          const arc = readInBounds(this.arcs, each)
          const end = this.ends[arc] ?? 0
          if (readInBounds(this.reached, end) === this.searches || !isUsed(end)) continue
          this.reached[end] = this.searches
          this.cameBy[end] = arc
          if (isEnd(end)) return this.tracePath(end, length)
          further.push(end)
        }
      }
      frontier = further
    }
    return undefined
  }

  /**
   * Returns, for each vertex, the minimum value among the vertices that it can reach. The graph
   * must be acyclic, and `order` must come from `components`.
   */
  leastAhead(order: Int32Array, values: Float64Array): Float64Array {
    const least = new Float64Array(this.size).fill(Infinity)
    for (const vertex of order)
      for (
        let each = readInBounds(this.first, vertex);
        each < readInBounds(this.first, vertex + 1);
        each += 1
      ) {
        const end = this.ends[readInBounds(this.arcs, each)] ?? 0
        const own = Math.min(values[end] ?? Infinity, least[end] ?? Infinity)
        if (own < (least[vertex] ?? Infinity)) least[vertex] = own
      }
    return least
  }

  private tracePath(end: number, length: number): readonly number[] {
    const way: number[] = []
    for (let place = end; way.length < length; place = this.starts[way[0] ?? 0] ?? 0)
      way.unshift(readInBounds(this.cameBy, place))
    return way
  }
}

interface PathLimits {
  readonly most?: number
  readonly isUsed?: (vertex: number) => boolean
}

/** Reads an element whose index is known to be in bounds, which TypeScript cannot prove. */
function readInBounds(array: Int32Array, index: number): number {
  return array[index] as number
}
