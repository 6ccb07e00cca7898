import type { MessagePort } from 'node:worker_threads'
import type { Outcome } from './outcome.js'
import type { Step } from './plan.js'

/** What a generator asks of the thread that has its DuckDB. `library` is undefined for the bundled version. */
export type ModelRequest =
  /** Ends the current database, and starts an empty one. */
  | { readonly op: 'open'; readonly library: string | undefined }
  | { readonly op: 'step'; readonly step: Step }
  | { readonly op: 'close' }
  /** Runs a query that reads no table. */
  | { readonly op: 'evaluate'; readonly library: string | undefined; readonly sql: string }

export interface ModelAnswer {
  readonly outcome?: Outcome
  readonly failure?: string
}

export interface ModelChannel {
  readonly port: MessagePort
  /** The thread sets its only element to 1 after it has posted an answer. */
  readonly answered: Int32Array
}
