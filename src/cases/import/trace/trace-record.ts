import type { ErrorClass } from '../../../core/error-class.js'
import type { SentForm } from './sent-form.js'

/** One SQL text that a client sent, as recorded. Without a delivery it is sent as a simple query. */
export interface TraceRecord extends SentForm {
  readonly line: number
  /** `transaction` for BEGIN, COMMIT and ROLLBACK in the trace of a DuckLake client. */
  readonly kind: 'statement' | 'transaction'
  readonly connection: string
  readonly database?: string
  readonly timeUs: bigint | undefined
  readonly failed: ErrorClass | undefined
  /** The text as it is in a log, before parameters were inserted. */
  readonly logged?: string
  /** Whether it waited for a lock that the previous record released. */
  readonly waits?: true
  /** The reader added it as setup, so it is not a statement of the input. */
  readonly isAdded?: true
}
