import type { MutantName } from '../faults/mutants.js'
import type { Entry } from './entry.js'
import type { Snapshot } from './snapshot.js'

/** With what a node begins. It keeps nothing of its own: it loads the snapshot and executes the log after it. */
export interface NodeStart {
  readonly name: string
  /** For the databases that are attached as files; emptied when the node starts. */
  readonly directory: string
  /** The folder with the snapshots of all nodes. */
  readonly snapshots: string
  readonly port: number
  readonly snapshotEvery: number
  readonly library?: string
  readonly copies?: string
  readonly snapshot?: Snapshot
  readonly entries: readonly Entry[]
}

export interface NodeDuties {
  /** The leader takes the snapshots. */
  readonly leads: boolean
  /** A mutant: it answers before it has executed what it answers for. */
  readonly readsEarly: boolean
  readonly mutants: readonly MutantName[]
}

/** What the lab calls in a node. */
export type NodeCalls = {
  /** Resolves when the node answers clients, or with the reason why it does not. */
  readonly start: (start: NodeStart) => Promise<{ readonly failure?: string }>
  readonly execute: (entries: readonly Entry[]) => void
  /** The statement of this session was not logged, because no majority of the nodes is up. */
  readonly refuse: (session: string) => void
  readonly assign: (duties: NodeDuties) => void
  /** The number of entries that it has executed. */
  readonly progress: () => number
}

/** What a node calls in the lab. */
export type LabCalls = {
  readonly log: (entry: Entry) => void
  /** Whether a majority of the nodes is up. What was logged before has arrived with the answer. */
  readonly confirm: () => boolean
  readonly keep: (snapshot: Snapshot) => void
}
