import type { MutantName } from '../mutants/mutants.js'
import type { Entry } from './entry.js'
import type { Snapshot } from './snapshot.js'

/**
 * A node's startup parameters. A node keeps no state of its own: it loads the snapshot and replays
 * the log after it.
 */
export interface NodeStart {
  readonly name: string
  /** The folder for attached database files. It is emptied when the node starts. */
  readonly directory: string
  /** The folder with the snapshots of all nodes. */
  readonly snapshots: string
  readonly port: number
  readonly snapshotEvery: number
  readonly library?: string
  readonly copies?: string
  /** The DuckDB releases that the node has run or may be upgraded to. They must all read its snapshots. */
  readonly releases?: readonly string[]
  readonly snapshot?: Snapshot
  /** Set by a mutant: the node loads the snapshot from this folder, and ignores errors. */
  readonly unvalidatedFolder?: string
  readonly entries: readonly Entry[]
}

export interface NodeDuties {
  /** The leader takes the snapshots. */
  readonly leads: boolean
  /** Set by a mutant: the node serves reads before it has applied the writes that they must see. */
  readonly readsEarly: boolean
  readonly mutants: readonly MutantName[]
}

/** The remote calls that the lab makes to a node. */
export type NodeCalls = {
  /** Resolves once the node accepts clients, or with the reason why it failed to start. */
  readonly start: (
    start: NodeStart,
  ) => Promise<{ readonly failure?: string; readonly duckdb?: string }>
  /** Disconnects the clients and closes the database, so that the process can be started again. */
  readonly stop: () => Promise<true>
  readonly execute: (entries: readonly Entry[]) => void
  /** Reports that this session's statement was not logged, because there is no majority. */
  readonly refuse: (session: string) => void
  readonly assign: (duties: NodeDuties) => void
  /** Saves the committed contents of the in-memory databases to a folder. Undefined if DuckDB cannot copy them. */
  readonly copyState: (folder: string) => Promise<Snapshot | undefined>
  /** The number of entries that the node has executed. */
  readonly progress: () => number
}

/** The remote calls that a node makes to the lab. */
export type LabCalls = {
  readonly log: (entry: Entry) => void
  /**
   * Whether a majority of the nodes is up. All earlier log entries reach the node before the
   * response does.
   */
  readonly confirm: () => boolean
  readonly keep: (snapshot: Snapshot) => void
  /** Reports that a mutant has acted. Without a name, it is the lab's central one. */
  readonly acted: (name: MutantName | undefined) => void
}
