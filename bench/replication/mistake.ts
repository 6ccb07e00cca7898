import type { EngineParameter, EngineResult, EngineSession } from '../../src/lab/engine.js'
import type { MachineSession } from '../../src/lab/machine.js'
import type { ClusterState, Protocol } from './protocol.js'

/** A publicly reported replication mistake, adapted to DuckDB. Without hooks, a cluster is correct. */
export interface Mistake {
  readonly name: string
  readonly source: string
  /** For each client in turn, what it sends to the first node. Afterwards table `t` must diverge. */
  readonly example: readonly (readonly ExampleStep[])[]
  /** How many rows the example must leave in `t`, for a mistake on which all nodes agree. */
  readonly rowCount?: number
  /** Whether a statement is replicated with its volatile functions unevaluated. */
  readonly logsVolatile?: (sql: string) => boolean
  /** Whether a query with several statements runs only on the node that received it. */
  readonly keepsBatches?: boolean
  /** The default time zone of each node. */
  readonly timeZones?: readonly string[]
  /** Applies another node's statement wrongly. Returns undefined if the statement is unaffected. */
  readonly apply?: (replicated: Replicated) => Applied
  /** Runs between two log entries. A mistake with this hook shows only after a fault. */
  readonly onChange?: (change: Change, node: ChangedNode) => Promise<void>
  /** Called once for each cluster. A mistake with this hook shows only after a fault. */
  readonly createProtocol?: (cluster: ClusterState) => Protocol
  /** Whether the mistake shows without a fault although it has `createProtocol`. */
  readonly needsOnlyLoad?: boolean
  /** How often the mistake has acted, on any node of any cluster so far. */
  readonly countActs?: () => number
}

export function needsFault({ onChange, createProtocol, needsOnlyLoad }: Mistake): boolean {
  return !needsOnlyLoad && (onChange !== undefined || createProtocol !== undefined)
}

export type Applied = Promise<EngineResult | undefined>

export const FAULTS = ['kill', 'drain', 'wipe', 'start', 'pause', 'continue'] as const
export type Fault = (typeof FAULTS)[number]

export type ExampleStep = ExampleQuery | ExampleFault | ExampleBackground

type ExampleQuery = string | { readonly text: string; readonly values: string[] }

/** A statement on a connection of its own. If it takes long, the example continues meanwhile. */
export interface ExampleBackground {
  readonly background: string
  readonly node: string
  /** Whether the example waits for the answer however long it takes. */
  readonly isAwaited?: boolean
}

export interface ExampleFault {
  readonly fault: Fault
  readonly node: string
  /** For the start of a wiped node: whether the example continues while the node catches up. */
  readonly overlaps?: boolean
}

/**
 * What a fault does to a node. A returning node is `rebuilding` if it was wiped, and `resyncing` if
 * it missed more entries than a compacted log would have. Both end with `caught-up`.
 */
export type Change = 'stopped' | 'rebuilding' | 'resyncing' | 'caught-up' | 'deposed' | 'elected'

export interface ChangedNode {
  /** A connection that belongs to no client. */
  readonly admin: EngineSession
  /** This node's connections for the clients of all nodes. */
  readonly sessions: readonly MachineSession[]
  readonly shared: Map<string, string>
}

/** A statement that a node received from another node. */
export interface Replicated {
  readonly sql: string
  readonly parameters: readonly EngineParameter[]
  /** This node's connection for the client that sent the statement. */
  readonly session: EngineSession
  /** State that all connections of this node share. */
  readonly shared: Map<string, string>
}

/** Returns a cluster's mistake that consists of all of these. If several affect one statement, the first does. */
export function combineMistakes(all: readonly Mistake[]): Mistake {
  const withFaults = all.flatMap(({ onChange }) => onChange ?? [])
  return {
    name: all.map(({ name }) => name).join('+'),
    source: all.map(({ source }) => source).join(' '),
    example: [],
    logsVolatile: (sql) => all.some(({ logsVolatile }) => logsVolatile?.(sql)),
    keepsBatches: all.some(({ keepsBatches }) => keepsBatches),
    timeZones: all.find(({ timeZones }) => timeZones)?.timeZones,
    createProtocol: all.find(({ createProtocol }) => createProtocol)?.createProtocol,
    async apply(replicated) {
      for (const { apply } of all) {
        const result = await apply?.(replicated)
        if (result) return result
      }
      return undefined
    },
    ...(withFaults.length > 0 && {
      async onChange(change, node) {
        for (const onChange of withFaults) await onChange(change, node)
      },
    }),
  }
}
