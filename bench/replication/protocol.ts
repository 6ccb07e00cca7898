import type { EngineSession } from '../../src/lab/engine.js'
import type { Entry } from '../../src/lab/entry.js'
import type { Fault } from './mistake.js'
import type { LogRecord, Node } from './node.js'
import type { Store } from './store.js'

export interface ClusterState {
  readonly nodes: readonly Node[]
  readonly leader: Node | undefined
  /** Increases whenever the leadership changes. */
  readonly term: number
  readonly log: readonly LogRecord[]
}

/** The hooks of a mistake that involves more than one node. */
export interface Protocol {
  readonly beforeFault?: (fault: Fault, node: Node) => void
  /** Runs before a node that was wiped or is behind the compacted log catches up. */
  readonly restore?: (node: Node, store: Store) => void
  /** Returns undefined if the entry is replicated correctly. */
  readonly buildRecord?: (entry: Entry, origin: Store) => LogRecord | undefined
  readonly wrapClient?: (client: EngineSession, node: Node) => EngineSession
}
